/**
 * Helm renders whatever archive is in charts/. Git usually ignores those, so a baseline has the target's,
 * and an upgrade of the dependency would seem to change nothing.
 */

import { join } from 'node:path';
import { listFolder, pathFrom } from '../../../util/parsing/readFiles.ts';
import { childText, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { isWithin } from '../../../util/paths.ts';
import { dependenciesIn } from '../chartDetection.ts';
import { filesOf } from './chartFiles.ts';
import { bytesOf, unpack } from './chartTemplates.ts';
import { buildHint, refuseChart } from './helmTemplate.ts';

const EXACT_VERSION = /^v?(\d+\.\d+\.\d+(?:[-+]\S+)?)$/;

/** Helm packs values and templates unchanged, but for a byte order mark. */
function isPackedFrom(archive: string, source: string): boolean {
  const textOf = (content: Buffer): string => content.toString('latin1').replace(/^\xEF\xBB\xBF/, '');
  const packed = new Set(unpack(archive, bytesOf(archive)).map(([, content]) => textOf(content)));
  return filesOf(source)
    .filter((file) => ['values.yaml', 'templates'].some((part) => isWithin(file, join(source, part))))
    .every((file) => packed.has(textOf(bytesOf(file))));
}

/** Says how the archive differs from what the chart asks for. */
function differenceOf(chart: string, dependency: YamlNode): string | null {
  const name = childText(dependency, 'name');
  const versionOf = (archive: string): string | undefined =>
    EXACT_VERSION.exec(archive.slice(`${name}-`.length, -'.tgz'.length))?.[1];
  const archives = listFolder(join(chart, 'charts')).filter(
    (each) => each.startsWith(`${name}-`) && each.endsWith('.tgz') && versionOf(each) !== undefined,
  );
  if (archives.length === 0) return null;
  const locked = dependenciesIn(chart, 'lock').filter((each) => childText(each, 'name') === name);
  const [version] = [dependency, ...locked].flatMap(
    (each) => EXACT_VERSION.exec(childText(each, 'version') ?? '')?.[1] ?? [],
  );
  const archive = archives.find((each) => version === undefined || versionOf(each) === version);
  if (archive === undefined) return `it asks for ${name} ${version}, but charts/ has ${archives[0]}`;
  const [, source] = /^file:\/\/(.+)/.exec(childText(dependency, 'repository') ?? '') ?? [];
  if (source === undefined || isPackedFrom(join(chart, 'charts', archive), pathFrom(chart, source)))
    return null;
  return `charts/${archive} differs from its source, ${source}`;
}

/** Only the dependencies that have one of `templates` count. Helm must have accepted the archives. */
export function refuseOutdatedDependencies(chart: string, templates: readonly string[]): void {
  for (const dependency of dependenciesIn(chart, 'yaml')) {
    const names = ['name', 'alias'].flatMap((key) => childText(dependency, key) ?? []);
    if (!names.some((name) => templates.some((file) => isWithin(file, join(chart, 'charts', name)))))
      continue;
    const difference = differenceOf(chart, dependency);
    if (difference !== null) refuseChart(dependency.at, difference, buildHint(chart));
  }
}

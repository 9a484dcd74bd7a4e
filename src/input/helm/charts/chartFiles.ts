/** Lists the files of a chart that Helm reads. */

import { dirname, join } from 'node:path';
import { matchesName } from '../../../util/fileGlobs.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readVerbatim } from '../../../util/parsing/readFiles.ts';
import { isWithin, realPathOf } from '../../../util/paths.ts';
import { refuseChart } from './helmTemplate.ts';

/** Helm reads these too, but their changes are no changes of the chart. */
const TOOL_FOLDERS = ['.git', 'node_modules', '.sentinelsim'];

/** `names` are the parts of a path within the chart. */
type IgnoreRule = (names: readonly string[], isFolder: boolean) => boolean;

function repositoryOf(folder: string): string | null {
  if (pathKind(join(folder, '.git')) !== 'missing') return folder;
  return dirname(folder) === folder ? null : repositoryOf(dirname(folder));
}

function ignoreRuleOf(line: string): IgnoreRule {
  const pattern = line.replace(/\/$/, '');
  const parts = pattern.replace(/^\//, '').split('/');
  return (names, isFolder) => {
    if (line.endsWith('/') && !isFolder) return false;
    const compared = pattern.includes('/') ? names : names.slice(-1);
    return (
      compared.length === parts.length && parts.every((part, index) => matchesName(compared[index]!, part))
    );
  };
}

/**
 * A rule that is left out hides no file from us. That is done to those with `[` or `\`, and to all up to the last `!`.
 * Helm decodes nothing, and ends a line only at a line feed.
 */
function ignoreRulesOf(chart: string): IgnoreRule[] {
  const opened = readVerbatim(join(chart, '.helmignore'));
  if ('error' in opened) return [];
  const lines = opened.text
    .replace(/^\uFEFF/, '')
    .split('\n')
    .map((line) => line.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, ''));
  return lines
    .slice(lines.findLastIndex((line) => line.startsWith('!')) + 1)
    .filter((line) => !/^$|^#|[[\]\\]/.test(line))
    .map(ignoreRuleOf);
}

/** @throws InputError for a link out of the project: Helm follows it, and a template can print any file of its chart. */
export function filesOf(chart: string): string[] {
  const realChart = realPathOf(chart);
  const projects = [realChart, realPathOf('.')].map((folder) => repositoryOf(folder) ?? realChart);
  const rules = ignoreRulesOf(chart);
  const linkedFolders = new Set<string>();
  // A linked folder is visited once, under any of its names, so no rule applies within it.
  const below = (parents: readonly string[], isInLink: boolean): string[] =>
    listFolder(join(chart, ...parents)).flatMap((name) => {
      const names = [...parents, name];
      const path = join(chart, ...names);
      const kind = pathKind(path);
      if (!isInLink && rules.some((ignores) => ignores(names, kind === 'folder'))) return [];
      // Helm can open a name that is no UTF-8, and we cannot.
      if (kind === 'missing' && name.includes('\uFFFD'))
        refuseChart(fileStart(path), 'this name is not UTF-8, so it may hide a link', 'rename the file');
      if (kind === 'missing') return [];
      const real = realPathOf(path);
      if (!projects.some((project) => isWithin(real, project)))
        refuseChart(
          fileStart(path),
          'this link leads out of the project',
          'list the link in a .helmignore in UTF-8, or replace it by a copy',
        );
      if (kind !== 'folder') return parents.some((each) => TOOL_FOLDERS.includes(each)) ? [] : [path];
      if (real === join(realChart, ...names)) return below(names, false);
      if (linkedFolders.has(real)) return [];
      linkedFolders.add(real);
      return below(names, true);
    });
  return below([], false);
}

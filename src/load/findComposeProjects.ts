/** Finds the Compose projects with Sentinels in a repository, whatever their files are called. */

import { basename, dirname, resolve } from 'node:path';
import { definesSentinels, monitorsAnyServer } from '../input/compose/completeness.ts';
import { isOverlayOf, usualBasesOf, usualOverlaysOf } from '../input/compose/overlayFiles.ts';
import { isVersion1Format, onlyResemblesCompose } from '../input/compose/parser/composeSchema.ts';
import { DEFAULT_NAMES, findDefaultComposeFile } from '../input/compose/parser/findFiles.ts';
import { findMachineFiles } from '../input/compose/perMachineProjects.ts';
import { readForSearch, readMachineFolders } from '../input/compose/readCompose.ts';
import type { ComposeDeployment } from '../input/compose/readNodes.ts';
import { isServerName } from '../input/compose/serverHeuristics.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { hasErrors } from '../util/parsing/problems.ts';
import { child, entriesOf, readYaml, toPlain, type YamlNode } from '../util/parsing/yamlTree.ts';
import { describeNodes, type FoundDeployment } from './foundDeployment.ts';
import type { RepositoryFolder, YamlFile } from './repositoryFiles.ts';

/** Each file costs one emulated start. Files that mention Sentinel come first. */
const FILES_MAX = 40;
const BASES_MAX = 4;

const SENTINEL_MENTION = /sentinel|26379/i;
/** A file without the word may still get Sentinels from a config file, a build or another Compose file. */
const INDIRECT_MENTION = /redis|valkey|^\s*(?:include|extends):/im;

interface ComposeFile extends YamlFile {
  readonly services: YamlNode | undefined;
}

function asComposeFile(file: YamlFile): ComposeFile[] {
  const { path, text } = file;
  if (!SENTINEL_MENTION.test(text) && !INDIRECT_MENTION.test(text)) return [];
  const hasServices = /^["']?services["']?\s*:/m.test(text);
  const isNamed = /compose/i.test(basename(path));
  if (!hasServices && !isNamed) return [];
  const root = readYaml(text, path, []);
  if (root === null) return [{ ...file, services: undefined }];
  if (onlyResemblesCompose(root)) return [];
  if (isVersion1Format(root)) return [{ ...file, services: root }];
  const services = child(root, 'services');
  // Travis CI and GitLab have a list under `services`.
  return services?.kind === 'mapping' || (isNamed && child(root, 'include')) ? [{ ...file, services }] : [];
}

/** Judges a file that cannot be loaded by the names, images and commands of its services. */
function namesSentinel({ services, text }: ComposeFile): boolean {
  if (!/redis|valkey|26379/i.test(text)) return false;
  if (services === undefined) return /^\s+[\w.-]*sentinel[\w.-]*:\s*$|(?:redis|valkey)-sentinel/im.test(text);
  return entriesOf(services).some(([name, { value }]) => {
    const [image, ...command] = ['image', 'command', 'entrypoint'].map((key) => {
      const node = child(value, key);
      return node === undefined ? '' : String(toPlain(node));
    });
    return (
      [name, image!].some((each) => /sentinel/i.test(each) && isServerName(each)) ||
      /(?:redis|valkey|-)-sentinel(?![\w-])/.test(command.join(' '))
    );
  });
}

/** The YAML files that a file names outside comments, as `include` and `extends` do. */
function namedFiles({ path, text }: YamlFile): readonly string[] {
  const names = text.replace(/(?:^|\s)#.*/g, '').match(/(?<![\w./-])[\w./-]+\.ya?ml\b/g) ?? [];
  return names.map((name) => resolve(dirname(path), name));
}

function describe(path: string, overrides: readonly string[], read: ComposeDeployment): FoundDeployment {
  const { project, nodes } = read;
  const sources = project.services.flatMap(({ mounts, build }) => [
    ...mounts.flatMap(({ source }) => source ?? []),
    ...(build === null ? [] : [build.context]),
  ]);
  const isRead = !hasErrors(nodes.problems);
  return {
    path,
    overrides,
    summary: `a Compose project${isRead ? ` with ${describeNodes(nodes)}` : ''}`,
    parts: [...project.files, ...sources].map((each) => resolve(each)),
    isPartial: isRead && nodes.redis.length === 0,
  };
}

function readFiles(path: string, overrides: readonly string[] = []): ComposeDeployment | null {
  return unlessInputError(() => readForSearch(path, { file: overrides }));
}

/** The files that `file` may override: the default file of its folder first, and that of the parent last. */
function basesOf({ path }: ComposeFile, files: readonly ComposeFile[]): readonly string[] {
  if (DEFAULT_NAMES.includes(basename(path))) return [];
  const inFolder = (folder: string) =>
    files.map((each) => each.path).filter((other) => other !== path && dirname(other) === folder);
  const bases = [
    findDefaultComposeFile(dirname(path)) ?? [],
    inFolder(dirname(path)).filter((other) => !isOverlayOf(other, path) && usualBasesOf(other).length === 0),
    inFolder(dirname(dirname(path))).filter((other) => DEFAULT_NAMES.includes(basename(other))),
  ];
  return [...new Set(bases.flat())].slice(0, BASES_MAX);
}

function projectsOf(files: readonly ComposeFile[]): readonly FoundDeployment[] {
  const alone = new Map(files.map((file) => [file, readFiles(file.path)]));
  const hasSentinels = (file: ComposeFile) => {
    const read = alone.get(file) ?? null;
    return read === null ? namesSentinel(file) : definesSentinels(read);
  };
  // The override of a file that has Sentinels itself is a variant of that deployment.
  const isDeployment = (path: string) =>
    files.some((file) => file.path === path && alone.get(file) !== null && hasSentinels(file));
  return files.filter(hasSentinels).flatMap((file): FoundDeployment[] => {
    const read = alone.get(file) ?? null;
    const own = read && describe(file.path, [], read);
    const parts = [resolve(file.path), ...namedFiles(file), ...(own?.parts ?? [])];
    const bases = usualBasesOf(file.path);
    if (bases.some((base) => isDeployment(base) && !usualBasesOf(base).includes(file.path))) return [];
    if (bases.length > 0) {
      const [path, overrides] = [bases[0]!, [...bases.slice(1), file.path]];
      // An overlay with Sentinels is found by itself.
      const later = usualOverlaysOf(file.path).filter(
        (each) => !files.some((other) => other.path === each && hasSentinels(other)),
      );
      for (const tried of later.length > 0 ? [[...overrides, ...later], overrides] : [overrides]) {
        const all = readFiles(path, tried);
        if (all !== null) return [describe(path, tried, all)];
      }
      if (own === null)
        return [
          {
            path,
            overrides,
            summary: 'a Compose project',
            isPartial: false,
            parts: [...bases.map((each) => resolve(each)), ...parts],
          },
        ];
    }
    if (own !== null && monitorsAnyServer(read!)) return [{ ...own, parts }];
    for (const base of basesOf(file, files)) {
      const both = readFiles(base, [file.path]);
      if (both === null || !monitorsAnyServer(both)) continue;
      if (!isDeployment(base)) return [describe(base, [file.path], both)];
      if (own === null) return [];
    }
    return [
      { path: file.path, overrides: [], summary: 'a Compose project', isPartial: false, ...own, parts },
    ];
  });
}

/** Whether `other` is loaded from the files of `one`, and from more or earlier ones. */
function isPartOf(one: FoundDeployment, other: FoundDeployment, all: readonly FoundDeployment[]): boolean {
  const uses = ({ parts }: FoundDeployment, { path, overrides }: FoundDeployment) =>
    [path, ...overrides].every((file) => parts.includes(resolve(file)));
  return one !== other && uses(other, one) && (!uses(one, other) || all.indexOf(other) < all.indexOf(one));
}

export function findComposeProjects(folders: readonly RepositoryFolder[]): readonly FoundDeployment[] {
  const all = folders.flatMap(({ yamlFiles }) => yamlFiles.flatMap(asComposeFile));
  const mentions = ({ text }: YamlFile) => Number(SENTINEL_MENTION.test(text));
  const files = all.sort((a, b) => mentions(b) - mentions(a)).slice(0, FILES_MAX);
  const parents = new Set(files.map(({ path }) => resolve(path, '../..')));
  const sites = folders
    .filter(({ path }) => parents.has(resolve(path)))
    .flatMap(({ path }) => {
      const machines = unlessInputError(() => readMachineFolders(path, {}, false) ?? false);
      if (machines === false) return [];
      // Hosts that cannot be told apart without --hosts are still one deployment.
      const parts = findMachineFiles(path).map((file) => resolve(file));
      if (machines === null)
        return [{ path, overrides: [], summary: 'a Compose file for each host', parts, isPartial: false }];
      return definesSentinels(machines) ? [describe(path, [], machines)] : [];
    });
  const isOfSite = ({ path }: YamlFile) => sites.some(({ parts }) => parts.includes(resolve(path)));
  const found = [...sites, ...projectsOf(files.filter((file) => !isOfSite(file)))];
  return found.filter((one) => !found.some((other) => isPartOf(one, other, found)));
}

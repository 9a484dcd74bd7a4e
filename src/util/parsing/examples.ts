/** Finds the built-in targets: `example:NAME` is a folder or file under the package's `examples`. */

import { basename, join, resolve } from 'node:path';
import { examplesFolder } from '../examplesFolder.ts';
import { exampleNameOf, rememberExample } from '../text/exampleNames.ts';
import type { Position } from './diagnostic.ts';
import { addError, fileStart, type Problems, toInputError } from './problems.ts';
import { listFolder, pathFrom, pathKind } from './readFiles.ts';
import { isStream } from './streamPaths.ts';
import { typoSuggestion } from './typoSuggestion.ts';

const PREFIX = 'example:';

export const EXAMPLE_DEPLOYMENTS: Readonly<Record<string, string>> = {
  basic: `redis-1 (master) to redis-3 and sentinel-1 to sentinel-3, with quorum 2,
down-after 5 s, appendonly yes and min-replicas-to-write 1`,
  defaults: `the same nodes and quorum with Redis's own defaults: down-after 30 s,
failover-timeout 3 min, appendonly no and min-replicas-to-write 0`,
  recommended: 'a sound Compose project',
  kubernetes: 'sound Kubernetes manifests',
  ansible: 'a sound Ansible project',
  'redis-ha': 'a Compose project with typical flaws',
};

/** Folders of unrelated files. The folder may be left out of a name; the first one that has the file is used. */
const EXAMPLE_COLLECTIONS = [
  'scenarios',
  'studies',
  'surprises',
  'causes',
  'kubernetes-incidents',
  'lessons',
  'alerts',
];

const EXTENSIONS = ['.yaml', '.yml', '.md'];

export const EXAMPLE_HINT = `pass the folder of your deployment, or ${PREFIX}basic for a built-in one`;

const isExample = (target: string): boolean => target.startsWith(PREFIX);

function namesIn(collection: string): string[] {
  return listFolder(join(examplesFolder(), collection)).flatMap((file) =>
    EXTENSIONS.flatMap((extension) => (file.endsWith(extension) ? file.slice(0, -extension.length) : [])),
  );
}

function findExample(name: string): string | undefined {
  const root = examplesFolder();
  return ['', ...EXAMPLE_COLLECTIONS]
    .flatMap((folder) => ['', ...EXTENSIONS].map((extension) => resolve(root, folder, name + extension)))
    .find((path) => path.startsWith(root) && pathKind(path) !== 'missing');
}

function rejectName(name: string, at: Position): never {
  const problems: Problems = [];
  const deployments = Object.keys(EXAMPLE_DEPLOYMENTS);
  if (EXAMPLE_COLLECTIONS.includes(name)) {
    const names = namesIn(name);
    addError(problems, at, `${PREFIX}${name} holds several examples`, {
      expected: `one of ${names.join(', ')}`,
      hint: `name one, such as ${PREFIX}${name}/${names[0]}`,
    });
  } else
    addError(problems, at, name === '' ? 'the example has no name' : `unknown example ${name}`, {
      expected: `${deployments.join(', ')}, or a file of ${EXAMPLE_COLLECTIONS.join(', ')}`,
      hint:
        typoSuggestion(basename(name), [...deployments, ...EXAMPLE_COLLECTIONS.flatMap(namesIn)]) ||
        `pass ${PREFIX}scenarios to list the files of that folder`,
    });
  throw toInputError(problems);
}

/**
 * The path of an `example:` target. Any other target is returned as it is.
 * @throws InputError for an unknown example.
 */
export function resolveExample(target: string, at: Position = fileStart(target)): string {
  if (!isExample(target)) return target;
  const name = target.slice(PREFIX.length).replace(/\/+$/, '');
  const path = /^\w/.test(name) && !EXAMPLE_COLLECTIONS.includes(name) ? findExample(name) : undefined;
  if (path === undefined) rejectName(name, at);
  rememberExample(examplesFolder(), PREFIX);
  if (pathKind(path) === 'file') rememberExample(path, PREFIX + name);
  return path;
}

/** Resolves a target that a file in `folder` names at the position `at`. */
export function targetFrom(folder: string, target: string, at?: Position): string {
  return isStream(target) ? target : pathFrom(folder, resolveExample(target, at));
}

/** For a missing path such as `examples/redis-ha`, suggests the example of that name. Otherwise empty. */
export function exampleSuggestion(path: string): string {
  const name = path.replace(/^(?:\.\/)?examples?[/:]/, '');
  return /^\w/.test(name) && findExample(name) !== undefined ? `did you mean ${PREFIX}${name}?` : '';
}

/** Whether a file belongs to the package rather than to the user. In a checkout, only `example:` targets do. */
export function isPackageFile(path: string): boolean {
  const root = examplesFolder();
  return exampleNameOf(path) !== null || (root.includes('node_modules') && resolve(path).startsWith(root));
}

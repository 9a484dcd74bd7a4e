/** The files of an image, as far as its flavour and a build say: folders that it has, and what the build copies. */
import { basename, join, posix } from 'node:path';
import { listFolder, pathKind } from '../../util/parsing/source.ts';
import { bitnamiFiles } from './bitnami.ts';
import {
  type ContainerFiles,
  type Entry,
  entryOf,
  FileError,
  isWithin,
  type Layer,
  makeFolder,
  placeFile,
  writeFile,
} from './files.ts';
import { type BuildStep, type Image, installedIn } from './image.ts';
import { packagedFiles } from './packagedFiles.ts';

const FOLDERS = [
  ...[
    '/bin',
    '/dev',
    '/etc',
    '/home',
    '/lib',
    '/media',
    '/mnt',
    '/opt',
    '/proc',
    '/root',
    '/run',
    '/sbin',
    '/srv',
  ],
  ...[
    '/sys',
    '/tmp',
    '/usr',
    '/usr/bin',
    '/usr/lib',
    '/usr/sbin',
    '/usr/share',
    '/usr/local',
    '/usr/local/bin',
  ],
  ...[
    '/usr/local/lib',
    '/usr/local/share',
    '/var',
    '/var/cache',
    '/var/lib',
    '/var/log',
    '/var/run',
    '/var/tmp',
  ],
];

const FOLDER: Entry = { kind: 'folder', isNew: false };
/** Of a folder that a build copies. */
const FILES_MAX = 2_000;
const WITHOUT_CONFIGURATION = ['.git', 'node_modules'];

/** The official images have neither /etc/redis nor /usr/local/etc/redis. */
function baseLayer(image: Image): Layer {
  const paths = [
    ...FOLDERS,
    ...(image.isAlpine ? [] : ['/usr/local/etc', '/usr/local/sbin']),
    ...(image.flavour === 'official' ? ['/data'] : []),
    ...(image.name.includes('redis-stack') ? ['/opt/redis-stack/etc', '/var/lib/redis-stack'] : []),
  ];
  const own = image.flavour === 'bitnami' ? bitnamiFiles(image) : [];
  const packaged = packagedFiles(installedIn(image), image.server);
  return new Map([...paths.map((path) => [path, FOLDER] as const), ...own, ...packaged]);
}

function copyTree(files: ContainerFiles, from: string, to: string, top = from): void {
  if (files.written.size > FILES_MAX || !isWithin(top, from)) return;
  if (pathKind(from) !== 'folder') {
    placeFile(files, to, from);
    return;
  }
  makeFolder(files, to, true);
  const names = listFolder(from).filter((name) => !WITHOUT_CONFIGURATION.includes(name));
  for (const name of names) copyTree(files, join(from, name), posix.join(to, name), top);
}

/** COPY makes the folders that are missing. */
export function copyStep(files: ContainerFiles, { from, to }: Extract<BuildStep, { do: 'copy' }>): void {
  const isTree = 'path' in from && pathKind(from.path) === 'folder';
  const isInto = !isTree && 'path' in from && (to.endsWith('/') || entryOf(files, to)?.kind === 'folder');
  const target = isInto ? posix.join(to, basename(from.path)) : posix.normalize(to);
  makeFolder(files, posix.dirname(target), true);
  if ('path' in from) copyTree(files, from.path, target);
  else writeFile(files, target, from.text);
}

/** What an image has after these steps, as far as they copy. */
export function copiedLayer(image: ReadonlyMap<string, Entry>, steps: readonly BuildStep[]): Layer {
  const files: ContainerFiles = { image, mounts: [], written: new Map(), read: new Set() };
  for (const step of steps) {
    try {
      if (step.do === 'copy') copyStep(files, step);
    } catch (error) {
      // What stands in its way may be removed by a step that is left out here.
      if (!(error instanceof FileError)) throw error;
    }
  }
  return new Map([...image, ...files.written]);
}

/** Commands of a build that leave nothing in which a server could be interested; scripts may be executed anyway. */
const WITHOUT_TRACE =
  /^(apt-get|apt|apk|yum|dnf|microdnf|install_packages|chmod|chown|chgrp|rm -rf \/var|set -|true|:|pip|groupadd|useradd|adduser|addgroup|usermod|echo [^>]*$)/;

/** `mkdir -p /a /b` needs no shell. */
function foldersMadeBy(command: string): readonly string[] | null {
  const words = command.split(/\s+/);
  const paths = words.slice(1).filter((word) => !word.startsWith('-'));
  return words[0] === 'mkdir' && paths.every((path) => /^\/[\w./-]*$/.test(path)) ? paths : null;
}

/** Carries out a RUN if that needs no shell; false: it does. */
function runStep(files: ContainerFiles, { script }: Extract<BuildStep, { do: 'run' }>): boolean {
  const commands = script
    .replace(/\\\r?\n/g, ' ')
    .split(/&&|;|\n/)
    .map((command) => command.trim())
    .filter((command) => command !== '' && !command.startsWith('#') && !WITHOUT_TRACE.test(command));
  const made = commands.map(foldersMadeBy);
  if (made.includes(null)) return false;
  for (const path of made.flatMap((paths) => paths ?? [])) makeFolder(files, path, true);
  return true;
}

/** What an image has, and the steps of its build that are left for a shell, with all that follow them. */
export function buildImage(image: Image): { readonly layer: Layer; readonly left: readonly BuildStep[] } {
  const files: ContainerFiles = { image: baseLayer(image), mounts: [], written: new Map(), read: new Set() };
  if (image.workingFolder.startsWith('/')) makeFolder(files, image.workingFolder, true);
  const asksShell = image.steps.findIndex((step) => {
    if (step.do === 'run') return !runStep(files, step);
    copyStep(files, step);
    return false;
  });
  return {
    layer: new Map([...files.image, ...files.written]),
    left: asksShell === -1 ? [] : image.steps.slice(asksShell),
  };
}

/** Builds an image's file layer: the base folders of its vendor, plus the files that its build copies. */
import { basename, join, posix } from 'node:path';
import { listFolder, pathKind } from '../../../util/parsing/readFiles.ts';
import {
  addLocalFile,
  type ContainerFiles,
  entryOf,
  type FileEntry,
  FileError,
  type FileLayer,
  isWithin,
  makeFolder,
  writeFile,
} from '../containerFiles.ts';
import { bitnamiFiles } from './bitnami/bitnamiImage.ts';
import { type BuildStep, type Image, runStepsText } from './image.ts';
import { packagedFiles } from './packagedConfFiles.ts';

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

const FOLDER: FileEntry = { kind: 'folder', isNew: false };
/** Copying a folder stops once the build has written this many entries. */
const MAX_FILES = 2_000;
const SKIPPED_FOLDERS = ['.git', 'node_modules'];

/** The files of the base image. The official images have neither /etc/redis nor /usr/local/etc/redis. */
function baseLayer(image: Image): FileLayer {
  const paths = [
    ...FOLDERS,
    ...(image.isAlpine ? [] : ['/usr/local/etc', '/usr/local/sbin']),
    ...(image.vendor === 'official' ? ['/data'] : []),
    ...(image.name.includes('redis-stack') ? ['/opt/redis-stack/etc', '/var/lib/redis-stack'] : []),
  ];
  const bitnami = image.vendor === 'bitnami' ? bitnamiFiles(image) : [];
  const packaged = packagedFiles(runStepsText(image), image.server);
  return new Map([...paths.map((path) => [path, FOLDER] as const), ...bitnami, ...packaged]);
}

export const isBaseFolder = (image: Image, path: string): boolean =>
  path === '/' || baseLayer(image).has(path);

function copyTree(files: ContainerFiles, from: string, to: string, root = from): void {
  if (files.written.size > MAX_FILES || !isWithin(root, from)) return;
  if (pathKind(from) !== 'folder') {
    addLocalFile(files, to, from);
    return;
  }
  makeFolder(files, to, true);
  const names = listFolder(from).filter((name) => !SKIPPED_FOLDERS.includes(name));
  for (const name of names) copyTree(files, join(from, name), posix.join(to, name), root);
}

/** Applies a COPY step, creating missing folders. */
export function applyCopyStep(files: ContainerFiles, { from, to }: Extract<BuildStep, { do: 'copy' }>): void {
  const isTree = 'path' in from && pathKind(from.path) === 'folder';
  const isIntoFolder =
    !isTree && 'path' in from && (to.endsWith('/') || entryOf(files, to)?.kind === 'folder');
  const target = isIntoFolder ? posix.join(to, basename(from.path)) : posix.normalize(to);
  makeFolder(files, posix.dirname(target), true);
  if ('path' in from) copyTree(files, from.path, target);
  else writeFile(files, target, from.text);
}

/** The image's layer after applying only the COPY steps among `steps`. */
export function copiedLayer(image: ReadonlyMap<string, FileEntry>, steps: readonly BuildStep[]): FileLayer {
  const files: ContainerFiles = { image, mounts: [], written: new Map(), read: new Set() };
  for (const step of steps) {
    try {
      if (step.do === 'copy') applyCopyStep(files, step);
    } catch (error) {
      // Ignore conflicts: a skipped RUN step may have removed the entry that is in the way.
      if (!(error instanceof FileError)) throw error;
    }
  }
  return new Map([...image, ...files.written]);
}

/**
 * Matches build commands that can be skipped, because they cannot affect an emulated server. This includes
 * `chmod`: the emulator runs a copied start script whatever its mode.
 */
const IRRELEVANT_COMMAND =
  /^(apt-get|apt|apk|yum|dnf|microdnf|install_packages|chmod|chown|chgrp|rm -rf \/var|set -|true|:|pip|groupadd|useradd|adduser|addgroup|usermod|echo [^>]*$)/;

/** The folders that a plain `mkdir -p /a /b` creates, which needs no shell. Null for any other command. */
function foldersMadeBy(command: string): readonly string[] | null {
  const words = command.split(/\s+/);
  const paths = words.slice(1).filter((word) => !word.startsWith('-'));
  return words[0] === 'mkdir' && paths.every((path) => /^\/[\w./-]*$/.test(path)) ? paths : null;
}

/** Applies a RUN step without a shell. Returns false if the step needs one. */
function tryRunStep(files: ContainerFiles, { script }: Extract<BuildStep, { do: 'run' }>): boolean {
  const commands = script
    .replace(/\\\r?\n/g, ' ')
    .split(/&&|;|\n/)
    .map((command) => command.trim())
    .filter((command) => command !== '' && !command.startsWith('#') && !IRRELEVANT_COMMAND.test(command));
  const folders = commands.map(foldersMadeBy);
  if (folders.includes(null)) return false;
  for (const path of folders.flatMap((paths) => paths ?? [])) makeFolder(files, path, true);
  return true;
}

/** Builds an image up to the first step that needs a shell. Returns the layer and the remaining steps. */
export function buildImage(image: Image): { readonly layer: FileLayer; readonly left: readonly BuildStep[] } {
  const files: ContainerFiles = { image: baseLayer(image), mounts: [], written: new Map(), read: new Set() };
  if (image.workingFolder.startsWith('/')) makeFolder(files, image.workingFolder, true);
  const firstShellStep = image.steps.findIndex((step) => {
    if (step.do === 'run') return !tryRunStep(files, step);
    applyCopyStep(files, step);
    return false;
  });
  return {
    layer: new Map([...files.image, ...files.written]),
    left: firstShellStep === -1 ? [] : image.steps.slice(firstShellStep),
  };
}

/** Judges the changes of Dockerfiles, and of the further files that nodes and jobs read. */

import { basename, dirname, join, posix, resolve } from 'node:path';
import { SCRIPT_ITEM } from '../../../../../domain/deployment/coverage.ts';
import type { ComposeService } from '../../../../../input/compose/composeProject.ts';
import { buildsOf, imageOf } from '../../../../../input/compose/serviceImages.ts';
import { findDockerfile } from '../../../../../platforms/containers/images/dockerfile.ts';
import {
  type DockerfileInstruction,
  parseDockerfile,
} from '../../../../../platforms/containers/images/dockerfileSyntax.ts';
import type { Position } from '../../../../../util/parsing/diagnostic.ts';
import { fileStart } from '../../../../../util/parsing/problems.ts';
import { listFolder, pathKind, readBytes } from '../../../../../util/parsing/readFiles.ts';
import { changeOf, REASONS, type RolloutComparison, type Side, type UncheckedChange } from './comparison.ts';
import { withoutComments } from './treeEdits.ts';

interface UsedFile {
  readonly name: string;
  readonly text: string;
  readonly at: Position;
}

const MAX_FILE_BYTES = 64 * 2 ** 20;
const MAX_DEPTH = 3;

function fileAt(path: string, name = basename(path)): UsedFile {
  const opened = readBytes(path, MAX_FILE_BYTES);
  return {
    name,
    text: 'error' in opened ? '' : Buffer.from(opened.bytes).toString('latin1'),
    at: fileStart(path),
  };
}

/** The files without an equal in the other version, at their first line that differs. */
function editedFiles(olds: readonly UsedFile[], nexts: readonly UsedFile[]): UsedFile[] {
  const removed = olds.filter(({ name }) => nexts.every((each) => each.name !== name));
  const edited = nexts.flatMap((file) => {
    const alike = olds.filter(({ name }) => name === file.name);
    if (alike.some(({ text }) => withoutComments(text) === withoutComments(file.text))) return [];
    const lines = alike[0]?.text.split('\n') ?? [];
    const index = file.text.split('\n').findIndex((line, each) => line !== lines[each]);
    return file.at.line === 1 ? { ...file, at: { ...file.at, line: Math.max(1, index + 1) } } : file;
  });
  return [...edited, ...removed];
}

type FileCandidate = readonly [name: string, read: () => UsedFile];

function filesBelow(path: string, name: string, depth = 0): FileCandidate[] {
  if (pathKind(path) === 'file') return [[name, () => fileAt(path, name)]];
  const names =
    depth < MAX_DEPTH && !/^(?:\/(?:proc|sys|dev)?|.*[\\/](?:\.git|node_modules))$/.test(path)
      ? listFolder(path)
      : [];
  return names.flatMap((each) => filesBelow(join(path, each), each, depth + 1));
}

/** The mounted and copied files that the command names, directly or through another of them. */
function usedFilesOf(service: ComposeService, { compose }: Side, further: readonly string[]): UsedFile[] {
  const image = imageOf(service, buildsOf(compose!.project), []);
  const candidates = new Set([
    ...service.mounts.flatMap(({ source, target, content, at }): FileCandidate[] => {
      const name = posix.basename(target);
      if (content !== null) return [[name, () => ({ name, text: content, at })]];
      return source === null ? [] : filesBelow(source, name);
    }),
    ...(image?.steps ?? []).flatMap((step) =>
      step.do === 'copy' && 'path' in step.from
        ? filesBelow(step.from.path, basename(step.to.endsWith('/') ? step.from.path : step.to))
        : [],
    ),
  ]);
  const texts = [
    service.entrypoint?.words ?? image?.entrypoint ?? [],
    service.command?.words ?? image?.command ?? [],
    further,
  ].flat();
  const used: UsedFile[] = [];
  for (const text of texts) {
    const words = new Set(withoutComments(text).split(/[^\w.-]+/));
    for (const candidate of candidates) {
      // A running server writes these.
      if (!words.has(candidate[0]) || /\.(?:rdb|aof|log|pid)$/.test(candidate[0])) continue;
      candidates.delete(candidate);
      used.push(candidate[1]());
      texts.push(used.at(-1)!.text);
    }
  }
  return used;
}

const KNOWN_INSTRUCTION =
  /^(?:FROM|ARG|ENV|WORKDIR|USER|CMD|ENTRYPOINT|HEALTHCHECK|VOLUME|LABEL|MAINTAINER|EXPOSE)$/;
const KNOWN_BUILD_COMMAND =
  /^\s*(?:(?:apk|apt|apt-get|set|echo|printf|sed|cat|cp|mv|rm|ln|touch|mkdir|chmod|chown)\s|$)/;

function isKnown({ name, text, flags }: DockerfileInstruction): boolean {
  if (name === 'RUN') return text.split(/&&|;/).every((command) => KNOWN_BUILD_COMMAND.test(command));
  return name === 'COPY' || name === 'ADD'
    ? !flags.has('from') && !text.includes('://')
    : KNOWN_INSTRUCTION.test(name);
}

function instructionsOf({ build }: ComposeService, isJob: boolean): UsedFile[] {
  const file = build && findDockerfile(build);
  if (!file) return [];
  const source = 'text' in build.dockerfile ? build.dockerfile : fileAt(file);
  return parseDockerfile(source.text, source.at)
    .filter((each) => !isKnown(each) || (isJob && /^(?:CMD|ENTRYPOINT|ENV)$/.test(each.name)))
    .map(({ name, text, flags, documents, at }) => ({
      name: `${name} ${[text, ...flags, ...documents]}`,
      text: '',
      at,
    }));
}

export function serviceFileChanges(
  before: ComposeService,
  after: ComposeService,
  isJob: boolean,
  { old, next, opaqueFiles, uncheckedItems }: RolloutComparison,
): UncheckedChange[] {
  const origins = [old, next].flatMap(({ compose }) => [...compose!.origins.values()]);
  const read = new Set(origins.flatMap(({ server }) => [...server.files.read].map((file) => resolve(file))));
  const whyFile = ({ name, at }: UsedFile): string | null => {
    if (opaqueFiles.some((path) => posix.basename(path) === name)) return REASONS.contents;
    // Their directives are compared.
    if (/\.(?:conf|acl)\b/.test(name)) return null;
    if (isJob) return REASONS.job;
    if (uncheckedItems.has(SCRIPT_ITEM)) return REASONS.script;
    return read.has(resolve(at.file)) || next.compose!.files.includes(at.file)
      ? null
      : 'no simulated start reads it';
  };
  return [
    ...editedFiles(usedFilesOf(before, old, opaqueFiles), usedFilesOf(after, next, opaqueFiles)).flatMap(
      (file) => changeOf(`the file ${file.name}`, whyFile(file), file.at),
    ),
    ...editedFiles(instructionsOf(before, isJob), instructionsOf(after, isJob)).flatMap(({ name, at }) =>
      changeOf(`${name.split(' ')[0]} in a Dockerfile`, REASONS.unknown, at),
    ),
  ];
}

/** The path on a host is not that in the repository, so the files beside the config are matched by name. */
export function hostFileChanges({ old, next, opaqueFiles }: RolloutComparison): UncheckedChange[] {
  const names = opaqueFiles.map((path) => posix.basename(path));
  const filesIn = ({ deployment: { redis, sentinels } }: Side): UsedFile[] =>
    [...new Set([...redis, ...sentinels].map(({ at }) => dirname(at.file)))]
      .flatMap((folder) => filesBelow(folder, ''))
      .flatMap(([name, read]) => (names.includes(name) ? read() : []));
  if (names.length === 0) return [];
  return editedFiles(filesIn(old), filesIn(next)).flatMap(({ name, at }) =>
    changeOf(`the file ${name}`, REASONS.contents, at),
  );
}

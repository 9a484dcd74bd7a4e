/** Test helpers that write a compose project to a temporary folder and read it. */
import { join } from 'node:path';
import { expect } from 'vitest';
import type { ComposeProject, ComposeService } from '../../../src/input/compose/composeProject.ts';
import { readProject } from '../../../src/input/compose/readProject.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { type Files, writeFiles } from '../../support/inputFiles.ts';

export interface ReadResult {
  /** Null if the project was rejected. */
  readonly project: ComposeProject | null;
  readonly problems: readonly Diagnostic[];
  readonly folder: string;
}

/**
 * Writes `files` and reads the project. `names` lists the compose files to read and defaults to the whole
 * folder.
 */
export function readFixture(
  files: Files,
  names: readonly string[] = ['.'],
  profiles: readonly string[] = [],
): ReadResult {
  const folder = writeFiles(files);
  const problems: Diagnostic[] = [];
  const paths = names.map((name) => join(folder, name));
  return { project: readProject(paths, { profiles }, problems), problems, folder };
}

/** Reads a project and asserts that there are no errors. */
export function readValidProject(
  files: Files,
  names?: readonly string[],
  profiles?: readonly string[],
): ComposeProject {
  const { project, problems } = readFixture(files, names, profiles);
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  return project!;
}

/** Reads the services defined by `text`, which must be indented by two spaces. */
export function readServicesFrom(text: string, files: Files = {}): ReadonlyMap<string, ComposeService> {
  const project = readValidProject({ 'compose.yaml': `services:\n${text}`, ...files });
  return new Map(project.services.map((service) => [service.name, service]));
}

/**
 * Reads a service `r` with the image `redis` and the extra `lines`, which must be indented by four spaces.
 */
export function readRedisService(lines: string, files: Files = {}): ComposeService {
  return readServicesFrom(`  r:\n    image: redis\n${lines}`, files).get('r')!;
}

/** Asserts that the project is rejected and returns its errors as `line:column message`. */
export function rejectionErrors(files: Files, names?: readonly string[]): readonly string[] {
  const { project, problems } = readFixture(files, names);
  expect(project).toBeNull();
  return errorsOf(problems);
}

export function errorsOf(problems: readonly Diagnostic[]): readonly string[] {
  return problems
    .filter(({ severity }) => severity === 'error')
    .map(({ at, message }) => `${at.line}:${at.column} ${message}`);
}

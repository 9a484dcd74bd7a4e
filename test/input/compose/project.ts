/** Compose projects for a test. */
import { join } from 'node:path';
import { expect } from 'vitest';
import type { ComposeProject, ComposeService } from '../../../src/input/compose/project.ts';
import { readProject } from '../../../src/input/compose/readProject.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { type Files, writeFiles } from '../../support/workspace.ts';

export interface Read {
  /** Paths below the folder of the test begin with `./`. */
  readonly project: ComposeProject | null;
  readonly problems: readonly Diagnostic[];
  readonly folder: string;
}

/** Reads the folder of these files, or those that are named. */
export function read(files: Files, names: readonly string[] = ['.'], profiles: readonly string[] = []): Read {
  const folder = writeFiles(files);
  const problems: Diagnostic[] = [];
  const paths = names.map((name) => join(folder, name));
  return { project: readProject(paths, { profiles }, problems), problems, folder };
}

/** A project that is read without an error. */
export function accepted(
  files: Files,
  names?: readonly string[],
  profiles?: readonly string[],
): ComposeProject {
  const { project, problems } = read(files, names, profiles);
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  return project!;
}

/** The services of a compose file, indented by two blanks. */
export function services(text: string, files: Files = {}): ReadonlyMap<string, ComposeService> {
  const project = accepted({ 'compose.yaml': `services:\n${text}`, ...files });
  return new Map(project.services.map((service) => [service.name, service]));
}

/** The service `r` of image redis with these lines, indented by four blanks. */
export function service(lines: string, files: Files = {}): ComposeService {
  return services(`  r:\n    image: redis\n${lines}`, files).get('r')!;
}

/** `line:column message` of all errors. */
export function refused(files: Files, names?: readonly string[]): readonly string[] {
  const { project, problems } = read(files, names);
  expect(project).toBeNull();
  return errorsOf(problems);
}

export function errorsOf(problems: readonly Diagnostic[]): readonly string[] {
  return problems
    .filter(({ severity }) => severity === 'error')
    .map(({ at, message }) => `${at.line}:${at.column} ${message}`);
}

/** Loads one compose file into a tree, with variables substituted and in long syntax. */

import { LIMITS } from '../../../util/limits.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addLimit, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { readGoYaml, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import { isVersion1Format, onlyResemblesCompose, reportVersion1Format } from './composeSchema.ts';
import { readComposeText, warnOfDisguisedServers } from './composeText.ts';
import { type Interpolation, interpolateTree } from './interpolate.ts';
import { toLongSyntax } from './longSyntax.ts';
import { merge } from './merge.ts';
import type { Variables } from './variableSubstitution.ts';
import { isNull, mapping } from './yamlNodes.ts';

/** State shared by all files of a project while it loads. */
export interface LoadState {
  readonly problems: Problems;
  readonly unset: Set<string>;
  readonly missing: Set<string>;
  readonly lacking: Interpolation['lacking'];
  /** Cache of parsed files by path. An entry is null if the file is unreadable. */
  readonly parsed: Map<string, YamlMapping | null>;
  /** Totals for the size limits: files loaded (counted once per inclusion) and characters read. */
  readonly read: { files: number; letters: number };
}

/** The base folder and variables that apply to a file. */
export interface FileScope {
  readonly folder: string;
  readonly variables: Variables;
}

export function createLoadState(problems: Problems): LoadState {
  return {
    problems,
    unset: new Set(),
    missing: new Set(),
    lacking: new Map(),
    parsed: new Map(),
    read: { files: 0, letters: 0 },
  };
}

function parse(file: string, namedAt: Position | null, { problems, read }: LoadState): YamlMapping | null {
  const text = readComposeText(file, namedAt, problems);
  if (text === null) return null;
  read.letters += text.length;
  if (read.letters > LIMITS.configFileBytes) {
    addError(problems, namedAt ?? fileStart(file), 'the Compose files are too large', {
      code: 'no-deployment',
      expected: `at most ${LIMITS.configFileBytes / 2 ** 20} MiB in total`,
    });
    return null;
  }
  const errors: Problems = [];
  const documents = readGoYaml(text, file, errors);
  problems.push(...errors);
  if (errors.length > 0) return null;
  const mappings = documents.filter((document) => document.kind === 'mapping');
  const other = documents.find((document) => document.kind !== 'mapping' && !isNull(document));
  if (other === undefined) {
    const [first = mapping({}, fileStart(file)), ...others] = mappings;
    const root = others.reduce(merge, first);
    if (namedAt === null && onlyResemblesCompose(root)) {
      addLimit(problems, fileStart(file), 'this file', 'many of its keys are not those of a Compose file', {
        hint: 'if it holds values of a chart, pipe the output of helm template into sentinelsim check -',
      });
      return null;
    }
    warnOfDisguisedServers(root, problems);
    if (!isVersion1Format(root)) return root;
    reportVersion1Format(root.at, problems);
    return mapping({ services: root }, root.at);
  }
  addError(problems, other.at, 'the file is not a Compose file', {
    code: 'no-deployment',
    expected: 'a mapping with services',
  });
  return null;
}

/**
 * Parses a file, with caching and without substituting variables. `namedAt` is the position that refers to
 * the file.
 */
export function parseFile(file: string, namedAt: Position | null, state: LoadState): YamlMapping | null {
  const known = state.parsed.get(file);
  if (known !== undefined) return known;
  const root = parse(file, namedAt, state);
  state.parsed.set(file, root);
  return root;
}

/** Loads a file without resolving `include` and `extends`. */
export function loadSingleFile(
  file: string,
  namedAt: Position | null,
  { folder, variables }: FileScope,
  state: LoadState,
): YamlMapping | null {
  const { problems, missing, read } = state;
  if (read.files++ >= LIMITS.includedFiles) {
    if (read.files === LIMITS.includedFiles + 1) {
      addError(
        problems,
        namedAt ?? fileStart(file),
        `the project includes or extends more than ${LIMITS.includedFiles} files`,
        { code: 'no-deployment' },
      );
    }
    return null;
  }
  const root = parseFile(file, namedAt, state);
  if (root === null) return null;
  const tree = interpolateTree(root, { ...state, variables, folder }) as YamlMapping;
  // An unsubstituted variable is not a valid port or volume; suppress these follow-up errors.
  return toLongSyntax(tree, { folder, problems: missing.size === 0 ? problems : [] });
}

/** Reads the input files of `import`: the logs and the `--names` file. */
import { isNodeName } from '../../../domain/runResult/eventPayloads.ts';
import { LIMITS } from '../../../util/limits.ts';
import { StreamDecoder } from '../../../util/parsing/decodeText.ts';
import type { Diagnostic, Position } from '../../../util/parsing/diagnostic.ts';
import { InputError } from '../../../util/parsing/diagnostic.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { readBytes, requireText } from '../../../util/parsing/readFiles.ts';
import { readYaml } from '../../../util/parsing/yamlTree.ts';
import { shellQuote } from '../../../util/text/shellCommand.ts';
import type { LogFile } from './textLines.ts';

const CHUNK_BYTES = 65_536;

/**
 * Reads all logs.
 * @throws InputError that lists every log that cannot be read.
 */
export function readLogFiles(paths: readonly string[]): LogFile[] {
  const problems: Problems = [];
  const files: LogFile[] = [];
  for (const path of new Set(paths)) {
    const opened = readBytes(path, LIMITS.logBytes);
    if ('error' in opened) addError(problems, fileStart(path), opened.error, { hint: opened.hint });
    else if (isGzip(opened.bytes)) {
      addError(problems, fileStart(path), 'the log is compressed', {
        expected: 'plain text',
        hint: `gunzip ${shellQuote(path)}`,
      });
    } else files.push({ path, text: { [Symbol.iterator]: () => decodeInPieces(opened.bytes) } });
  }
  throwIfErrors(problems);
  return files;
}

function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** The bytes stay outside the heap, and only one piece of text is in it at a time. */
function* decodeInPieces(bytes: Uint8Array): Generator<string> {
  const decoder = new StreamDecoder();
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES)
    yield decoder.write(bytes.subarray(start, start + CHUNK_BYTES));
  yield decoder.end();
}

/** One entry of the names file, with its source position. */
export interface NameEntry {
  readonly key: string;
  readonly name: string;
  readonly at: Position;
}

/** Reads the names file: a YAML mapping from addresses, hosts, ids, files or containers to node names. */
export function readNamesFile(path: string): NameEntry[] {
  const problems: Problems = [];
  const text = requireText(path);
  const tree = readYaml(text, path, problems);
  throwIfErrors(problems);
  if (tree?.kind !== 'mapping') {
    throw new InputError([notAMappingError(fileStart(path))]);
  }
  const entries: NameEntry[] = [];
  for (const [key, { keyAt, value }] of tree.entries) {
    if (value.kind !== 'scalar' || !isNodeName(value.text)) {
      addError(problems, value.at, `invalid node name for ${key}`, {
        shown: value.kind === 'scalar' ? '' : `a ${value.kind}`,
        expected: 'letters, digits, dots, underscores or hyphens',
      });
    } else entries.push({ key, name: value.text, at: keyAt });
  }
  throwIfErrors(problems);
  return entries;
}

function notAMappingError(at: Position): Diagnostic {
  return {
    severity: 'error',
    at,
    message: 'the names file must be a YAML mapping',
    found: '',
    expected: '10.0.0.2:6379: redis-1',
    hint: 'write one KEY: NAME line per node, where KEY is an address, host, Sentinel ID or log file',
  };
}

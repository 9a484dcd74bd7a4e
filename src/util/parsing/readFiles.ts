/**
 * The one reader of input files. `readText` is for files that sentinelsim interprets, and `readVerbatim` for
 * files that another program reads. A failure to read is returned as a message for the user.
 */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { firstReadOf, rememberBytes, rememberInput } from '../firstReads.ts';
import { LIMITS } from '../limits.ts';
import { type RecordedRead, recorded, startRecording } from '../recordedReads.ts';
import { decodeVerbatim, encodeVerbatim, RAW_BYTE } from '../text/rawBytes.ts';
import { decodeForEditing, decodeText, type EditableText, isUtf16, normalizeText } from './decodeText.ts';
import { type Position, positionAt } from './diagnostic.ts';
import { addError, fileStart, type Problems, throwIfErrors, toInputError } from './problems.ts';

interface ReadFailure {
  readonly error: string;
  readonly hint: string;
  /** Why the file cannot be opened, such as `Permission denied`. */
  readonly reason?: string;
  /** Set for a pipe, a socket or a device. */
  readonly isSpecialFile?: true;
  /** Set if the file can be opened, but is too large or not text. */
  readonly isRefused?: true;
}

/** A file's text, or a one-sentence error with a hint. */
export type FileReadResult =
  | {
      readonly file: string;
      readonly text: string;
      /** For a file that a script generated: returns the source position that produced a line. */
      readonly placeOf?: (line: string) => Position;
    }
  | (ReadFailure & {
      /**
       * The file that the user probably intended. Callers may read it instead, to report its problems in the
       * same pass.
       */
      readonly meant?: string;
      /** Whether the path is a folder instead of a file. */
      readonly isFolder?: boolean;
      /** Set if the real program may well have the file. `error` is then a clause that says why it is unknown. */
      readonly isUnknown?: true;
    });

/** Like `FileReadResult`, but with undecoded bytes. */
export type BytesReadResult = { readonly bytes: Uint8Array } | ReadFailure;

const MIB = 1_048_576;

function errorCode(error: unknown): string {
  // Without `instanceof`, because in Jest Node's errors have another class.
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : String(error);
}

const ERRNO_MESSAGES: Readonly<Record<string, string>> = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  EISDIR: 'Is a directory',
  ENOTDIR: 'Not a directory',
  ELOOP: 'Too many levels of symbolic links',
  ENAMETOOLONG: 'File name too long',
};

function errnoMessage(error: unknown): string {
  const code = errorCode(error);
  return ERRNO_MESSAGES[code] ?? code;
}

/** In-memory file contents by absolute path. They override files on disk or add new ones. */
let fileOverrides: ReadonlyMap<string, string> = new Map();

function overrideOf(path: string): string | undefined {
  return fileOverrides.size === 0 ? undefined : fileOverrides.get(resolve(path));
}

export function currentFileOverrides(): ReadonlyMap<string, string> {
  return fileOverrides;
}

/** Replaces the in-memory file overrides for all later reads. */
export function setFileOverrides(overrides: ReadonlyMap<string, string>): void {
  fileOverrides = overrides;
}

/** Calls `read` with the given file overrides, then restores the previous ones. */
export function withFileOverrides<Result>(
  overrides: ReadonlyMap<string, string>,
  read: () => Result,
): Result {
  const previous = fileOverrides;
  setFileOverrides(overrides);
  try {
    return read();
  } finally {
    setFileOverrides(previous);
  }
}

let isTracking = true;

export const isTrackingReads = (): boolean => isTracking;

/** For a worker thread, which reads as the main thread would. */
export function setTrackingReads(isTracked: boolean): void {
  isTracking = isTracked;
}

/** For a look at files that are no input: a baseline needs no copy of them, and an output may replace them. */
export function withoutTrackingReads(look: () => void): void {
  isTracking = false;
  try {
    look();
  } finally {
    isTracking = true;
  }
}

const PATH_READS = ['content', 'entries', 'kind', 'mode', 'real-path', 'source-files'];

/** Like `startRecording`, for the reads that reach the disk. The first argument of each is its path. */
export function startRecordingPaths(): () => RecordedRead[] {
  return startRecording(
    ({ name, args }) => PATH_READS.includes(name) && overrideOf(String(args[0])) === undefined,
  );
}

/** 0 if the path does not exist. */
const modeOf = recorded('mode', (path: string): number => {
  try {
    return statSync(path).mode;
  } catch {
    return 0;
  }
});

/** Whether the path is world-writable. */
export const isWorldWritable = (path: string): boolean => (modeOf(path) & 0o002) !== 0;

/** Whether the file has an execute bit. Always true on Windows, which has no such bit. */
export const isExecutable = (path: string): boolean => sep === '\\' || (modeOf(path) & 0o111) !== 0;

/** Returns the sorted entry names of a folder, or an empty list if it cannot be read. */
export const listFolder = recorded('entries', (folder: string): readonly string[] => {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
});

/** Resolves a path that appears in a file of `folder`. */
export function pathFrom(folder: string, path: string): string {
  return isAbsolute(path) ? path : join(folder, path);
}

type PathKind = 'file' | 'folder' | 'other' | 'missing';

/** Returns the type of file system entry at a path. */
export const pathKind = recorded('kind', (path: string): PathKind => {
  if (overrideOf(path) !== undefined) return 'file';
  try {
    const stat = statSync(path);
    if (stat.isDirectory()) return 'folder';
    return stat.isFile() ? 'file' : 'other';
  } catch {
    return 'missing';
  }
});

/** Archives, pictures, programs and dumps begin with control characters. A NUL may also come from UTF-16. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: ESC colours a log.
const BINARY_START = /[^\0\t-\r\x1b -~\x80-\uffff]/;
const START_BYTES = 32;

/** Reads the bytes of a file that is not binary. */
export function readTextBytes(file: string, maxBytes: number = LIMITS.configFileBytes): BytesReadResult {
  const opened = readBytes(file, maxBytes);
  if ('error' in opened || !BINARY_START.test(decodeText(opened.bytes.subarray(0, START_BYTES))))
    return opened;
  const hint = 'unpack it if it is compressed, or save it as plain text';
  return { error: 'the file is not text', hint, isRefused: true };
}

/** Reads a file with {@link decodeText}. Where its values are used, also call {@link reportInvalidByte}. */
export function readText(file: string, maxBytes: number = LIMITS.configFileBytes): FileReadResult {
  const opened = readTextBytes(file, maxBytes);
  if ('error' in opened) return opened;
  const text = decodeText(opened.bytes);
  const nul = text.indexOf('\0');
  if (nul < 0) return { file, text };
  return {
    error: `the file is not text: it has a NUL byte on line ${positionAt(file, text, nul).line}`,
    hint: 'save the whole file as UTF-8 (UTF-16 needs a byte order mark), or restore it if it is damaged',
    isRefused: true,
  };
}

/** A quote within a word is an apostrophe. */
const QUOTED = /"(?:[^"\\\n]|\\.)*"|(?<!\w)'[^'\n]*'/.source;
/** Except after a key or item of YAML, a `#` that begins a word may be part of a value, as in `requirepass #word`. */
const COMMENT = /^[ \t]*[#;].*|(?<!\S)#(?=[ \t#]|(?<=^[ \t]*(?:- |[^\s#]+: ).*)).*/.source;
const QUOTED_OR_COMMENT = new RegExp(`${QUOTED}|(${COMMENT})`, 'gm');

/** Adds an error for the first byte outside a comment that is not UTF-8. `text` is from {@link readText}. */
export function reportInvalidByte(file: string, text: string, problems: Problems): void {
  const opened = text.includes('\uFFFD') ? readBytes(file, Number.POSITIVE_INFINITY) : null;
  if (opened === null || 'error' in opened || isUtf16(opened.bytes)) return;
  const code = normalizeText(decodeVerbatim(opened.bytes)).replace(QUOTED_OR_COMMENT, (all, comment) =>
    comment === undefined ? all : '',
  );
  const index = code.search(RAW_BYTE);
  if (index < 0) return;
  addError(problems, positionAt(file, code, index), 'this character is not in UTF-8', {
    code: 'no-deployment',
    hint: 'save the file as UTF-8',
  });
}

/** Like {@link readText}, where the reason for a failure does not matter. */
export function textOrNull(file: string): string | null {
  const opened = readText(file);
  return 'text' in opened ? opened.text : null;
}

export const textOrEmpty = (file: string): string => textOrNull(file) ?? '';

/** A folder itself, or the folder of a file. */
export const folderOf = (path: string): string => (pathKind(path) === 'folder' ? path : dirname(path));

/**
 * Like {@link readText}, for a file without which nothing can be done.
 * @throws InputError if the file cannot be read. `expected` says what kind of file is needed.
 */
export function requireText(file: string, expected = '', maxBytes?: number): string {
  const opened = readText(file, maxBytes);
  const problems: Problems = [];
  if ('error' in opened) {
    addError(problems, fileStart(file), opened.error, { code: 'no-deployment', expected, hint: opened.hint });
    throw toInputError(problems);
  }
  reportInvalidByte(file, opened.text, problems);
  throwIfErrors(problems);
  return opened.text;
}

/** Reads a file as another program sees it: a mark, line ends and invalid bytes stay in the text. */
export function readVerbatim(file: string): FileReadResult {
  const opened = readTextBytes(file);
  return 'error' in opened ? opened : { file, text: decodeVerbatim(opened.bytes) };
}

/** Reads a file that will be changed and written back. Null if it cannot be read, or not written back as it was. */
export function readForEditing(file: string): EditableText | null {
  const opened = readTextBytes(file);
  return 'error' in opened ? null : decodeForEditing(opened.bytes);
}

/** Reads a file of at most `maxBytes`. */
export function readBytes(file: string, maxBytes: number): BytesReadResult {
  return readContent(file, maxBytes, isTracking);
}

function cannotRead(reason: string, hint: string): ReadFailure {
  return { error: `cannot read the file: ${reason}`, reason, hint };
}

const readContent = recorded(
  'content',
  (file: string, maxBytes: number, isTracked: boolean): BytesReadResult => {
    const text = overrideOf(file);
    if (text !== undefined) return { bytes: encodeVerbatim(text) };
    if (isTracked) rememberInput(file);
    const bytes = firstReadOf(file);
    if (bytes !== undefined && bytes.length <= maxBytes) return { bytes };
    try {
      const stat = statSync(file);
      if (stat.isDirectory()) return cannotRead('Is a directory', 'pass a file');
      // Opening a pipe can block, and a device may never end.
      if (!stat.isFile()) {
        const hint = 'pass a file; save the output of a pipe to a file first';
        return { ...cannotRead('not a regular file', hint), isSpecialFile: true };
      }
      if (stat.size > maxBytes) {
        const hint = `use a file of at most ${Math.floor(maxBytes / MIB)} MiB`;
        return { error: `the file is too large: ${stat.size} bytes`, hint, isRefused: true };
      }
      const content = readFileSync(file);
      if (isTracked) rememberBytes(file, content);
      return { bytes: content };
    } catch (error) {
      return cannotRead(errnoMessage(error), similarFileHint(file));
    }
  },
);

/** Suggests a file in the same folder whose name differs only in case or extension. */
function similarFileHint(file: string): string {
  const names = listFolder(dirname(file)).filter((name) => name !== basename(file));
  const wanted = basename(file).toLowerCase();
  const near = names.find((name) => name.toLowerCase() === wanted || sameStem(name, wanted));
  return near === undefined ? '' : `did you mean ${join(dirname(file), near)}?`;
}

function sameStem(name: string, wanted: string): boolean {
  // A leading dot does not start an extension: `.env` and `.gitignore` must not match.
  const stem = (text: string) => text.replace(/(?<=.)\.[^.]*$/, '').toLowerCase();
  return stem(name) === stem(wanted);
}

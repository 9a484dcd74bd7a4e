/** Reading files: every way in which this fails is news for the user, never an exception of the platform. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import type { Position } from './diagnostic.ts';

/** A file's text, or why there is none: the error in one sentence, and a way out. */
export type Opened =
  | {
      readonly file: string;
      readonly text: string;
      /** Where a line comes from, in a file that a script wrote. */
      readonly placeOf?: (line: string) => Position;
    }
  | {
      readonly error: string;
      readonly hint: string;
      /** The file that is probably meant: what is wrong in it is worth showing at once. */
      readonly meant?: string;
      /** There is a folder in its place. */
      readonly isFolder?: boolean;
    };

/** As Opened, before decoding. */
export type OpenedBytes = { readonly bytes: Uint8Array } | { readonly error: string; readonly hint: string };

const CONFIG_FILE_BYTES_MAX = 1_048_576;

function errorCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : String(error);
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  EISDIR: 'Is a directory',
  ENOTDIR: 'Not a directory',
  ELOOP: 'Too many levels of symbolic links',
  ENAMETOOLONG: 'File name too long',
};

function reasonOf(error: unknown): string {
  const code = errorCode(error);
  return REASONS[code] ?? code;
}

/** Texts that stand in place of files, or beside them. */
let texts: ReadonlyMap<string, string> = new Map();

export function textsInForce(): ReadonlyMap<string, string> {
  return texts;
}

/** From now on these files are read as if they had these texts. */
export function useTexts(others: ReadonlyMap<string, string>): void {
  texts = others;
}

/** Reads something as if files had these texts. */
export function withTexts<Result>(others: ReadonlyMap<string, string>, read: () => Result): Result {
  const before = texts;
  useTexts(others);
  try {
    return read();
  } finally {
    useTexts(before);
  }
}

/** Whether whoever has an account on this machine may write there. */
export function isWritableByAll(path: string): boolean {
  try {
    return (statSync(path).mode & 0o002) !== 0;
  } catch {
    return false;
  }
}

/** Whether a file may be run; where no file has such a mark, as on Windows, all may. */
export function isExecutable(path: string): boolean {
  if (sep === '\\') return true;
  try {
    return (statSync(path).mode & 0o111) !== 0;
  } catch {
    return false;
  }
}

/** The file names of a folder in byte order, or none when it cannot be read. */
export function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

/** A path that is written in a file of this folder. */
export function pathFrom(folder: string, written: string): string {
  return isAbsolute(written) ? written : join(folder, written);
}

/** What a path leads to. */
export function pathKind(path: string): 'file' | 'folder' | 'other' | 'missing' {
  if (texts.has(path)) return 'file';
  try {
    const stat = statSync(path);
    if (stat.isDirectory()) return 'folder';
    return stat.isFile() ? 'file' : 'other';
  } catch {
    return 'missing';
  }
}

function decode(file: string, bytes: Uint8Array, encoding = 'utf-8'): Opened {
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes('\0')) return { file, text };
  } catch {
    // Falls through to the same news.
  }
  return { error: 'the file is no text: it has bytes that are not UTF-8', hint: 'name a text file' };
}

/** The text of a file of at most `bytesMax`, 1 MiB unless given. */
export function readText(file: string, bytesMax = CONFIG_FILE_BYTES_MAX): Opened {
  const bytes = readBytes(file, bytesMax);
  return 'error' in bytes ? bytes : decode(file, bytes.bytes);
}

/** YAML may be UTF-16, as some editors and shells of Windows save it, if a byte-order mark says so. */
export function readYamlText(file: string): Opened {
  const opened = readBytes(file, CONFIG_FILE_BYTES_MAX);
  if ('error' in opened) return opened;
  const [first, second] = opened.bytes;
  const isLittle = first === 0xff && second === 0xfe;
  const isBig = first === 0xfe && second === 0xff;
  return decode(file, opened.bytes, isLittle ? 'utf-16le' : isBig ? 'utf-16be' : 'utf-8');
}

/** The bytes of a file of at most `bytesMax`. */
export function readBytes(file: string, bytesMax: number): OpenedBytes {
  const text = texts.size === 0 ? undefined : texts.get(resolve(file));
  if (text !== undefined) return { bytes: new TextEncoder().encode(text) };
  try {
    const stat = statSync(file);
    if (stat.isDirectory()) return { error: `cannot read the file: Is a directory`, hint: 'name a file' };
    if (!stat.isFile()) return { error: 'cannot read the file: not a regular file', hint: 'name a file' };
    if (stat.size > bytesMax) {
      const hint = `at most ${Math.floor(bytesMax / CONFIG_FILE_BYTES_MAX)} MiB is read`;
      return { error: `the file is too large: ${stat.size} bytes`, hint };
    }
    return { bytes: readFileSync(file) };
  } catch (error) {
    return { error: `cannot read the file: ${reasonOf(error)}`, hint: nearbyHint(file, listFolder) };
  }
}

/** A name in the same folder that differs in a letter or two is likely to be meant. */
function nearbyHint(file: string, list: (folder: string) => readonly string[]): string {
  const names = list(dirname(file));
  const wanted = basename(file).toLowerCase();
  const near = names.find((name) => name.toLowerCase() === wanted || sameStem(name, wanted));
  return near === undefined ? '' : `did you mean ${join(dirname(file), near)}?`;
}

function sameStem(name: string, wanted: string): boolean {
  // What begins with a dot has no extension there: `.env` and `.gitignore` have nothing in common.
  const stem = (text: string) => text.replace(/(?<=.)\.[^.]*$/, '').toLowerCase();
  return stem(name) === stem(wanted);
}

/** How a script was saved, if that keeps the kernel or a shell from reading it as it looks. */
import { LINE_ENDINGS_HINT } from './serverFiles.ts';

interface ScriptEncoding {
  readonly code: 'utf-16' | 'bom' | 'crlf' | 'cr';
  readonly pattern: RegExp;
  readonly text: string;
  readonly fix: string;
}

const SAVE_AS_UTF8 = 'save the script as UTF-8 without a byte order mark (BOM)';

export const CR_LINE_ENDS: ScriptEncoding = {
  code: 'cr',
  pattern: /^[^\n]*\r./,
  text: 'its lines end in \\r alone',
  fix: 'save the script with LF line endings',
};

const ENCODINGS: readonly ScriptEncoding[] = [
  {
    code: 'utf-16',
    pattern: /^(?:\udcff\udcfe|\udcfe\udcff|\0?#\0!)/,
    text: 'it is saved as UTF-16',
    fix: SAVE_AS_UTF8,
  },
  { code: 'bom', pattern: /^\uFEFF/, text: 'it starts with a byte order mark', fix: SAVE_AS_UTF8 },
  { code: 'crlf', pattern: /\r\n/, text: 'its lines end in \\r\\n', fix: LINE_ENDINGS_HINT },
  CR_LINE_ENDS,
];

/** Null for plain text with LF line ends. */
export function encodingOfScript(script: string): ScriptEncoding | null {
  return ENCODINGS.find(({ pattern }) => pattern.test(script)) ?? null;
}

/** The failure of a script that another one calls reaches the container's exit only as output. */
export function encodingNamedIn(output: string): ScriptEncoding | null {
  return ENCODINGS.find(({ text }) => output.includes(text)) ?? null;
}

export const isLineEnd = (encoding: ScriptEncoding | null): boolean =>
  encoding?.code === 'crlf' || encoding?.code === 'cr';

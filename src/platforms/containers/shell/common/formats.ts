/** What the `printf` of the shell and of awk share. */

import { textAsBytes } from '../../../../util/text/rawBytes.ts';
import { checkLength } from './streams.ts';

/** C rounds an exact half to the even digit. */
export function fixed(value: number, digits: number): string {
  const exact = value.toFixed(digits + 30);
  return /[02468]\.?50{29}$/.test(exact) ? exact.slice(0, -30).replace(/\.$/, '') : value.toFixed(digits);
}

export const CONVERSION = /%([-+ 0]*)(\d+|\*)?(?:\.(\*|\d*))?l?(.?)|[^%]+/gs;

/** Applies the flags and the width of a conversion. */
export function padded(text: string, flags: string, width: number, isNumber: boolean): string {
  checkLength(Math.abs(width));
  const signed = isNumber && text[0] !== '-' ? (/[+ ]/.exec(flags)?.[0] ?? '') + text : text;
  const fill = Math.max(0, Math.abs(width) - textAsBytes(signed).length);
  if (flags.includes('-') || width < 0) return signed + ' '.repeat(fill);
  return isNumber && flags.includes('0') ? signed.replace(/\b/, '0'.repeat(fill)) : ' '.repeat(fill) + signed;
}

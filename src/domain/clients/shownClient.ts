/** Keeps the passwords and other free text among a library's options out of reports. */

import { findLibrary, LIBRARIES } from '../../../models/client/libraries/index.ts';
import { isOption, type OptionTable } from '../../../models/client/libraries/options.ts';
import { lazy } from '../../util/memoize.ts';
import { isShownValue } from '../../util/text/shownWords.ts';
import type { LibraryPlan } from './libraryPlan.ts';

export const HIDDEN = 'HIDDEN';

/** An option and its value in YAML, or as `--vary` takes it. */
const OPTION = /(\w+)(["']?\s*[:=]\s*)("(?:\\.|[^"\\])*"|'(?:''|[^'])*'|[^,{}\s](?:[^,}]*[^,}\s])?)/g;

/** The options that take any value, and on which no run depends. */
function ignoredIn(table: OptionTable): string[] {
  return Object.entries(table).flatMap(([name, entry]) => {
    if (!isOption(entry)) return ignoredIn(entry);
    return entry.read(HIDDEN)?.value === null && entry.riskOf === undefined ? [name] : [];
  });
}

const ignoredOptions = lazy(
  () => new Set(Object.keys(LIBRARIES).flatMap((library) => ignoredIn(findLibrary(library)!.options))),
);

export function isHiddenOption(name: string, value: string): boolean {
  if (/^(?:null|""|''|)$/.test(value)) return false;
  if (/password/i.test(name)) return true;
  return ignoredOptions().has(name) && !/^(?:true|false|\d{1,6})$/i.test(value) && !isShownValue(value);
}

/** For a text that has been accepted, such as `ioredis { sentinelPassword: secret }`. */
export function shownClientText(text: string): string {
  return text
    .replace(OPTION, (whole, name: string, separator: string, value: string) =>
      isHiddenOption(name, value) ? name + separator + HIDDEN : whole,
    )
    .replace(/\s#.*/g, '');
}

/** A library with its options, as `--client` accepts it. */
export function shownClientArgument(library: LibraryPlan): string {
  const options = JSON.stringify(shownLibrary(library).options, null, 1)
    .replace(/^ +"([\w.-]+)":/gm, '$1:')
    .replace(/\n */g, ' ');
  return `${library.framework ?? library.like} ${options}`;
}

export function shownLibrary(library: LibraryPlan): LibraryPlan {
  const shown = (name: string, value: unknown): unknown =>
    typeof value === 'string' && isHiddenOption(name, value) ? HIDDEN : value;
  return { ...library, options: JSON.parse(JSON.stringify(library.options, shown)) };
}

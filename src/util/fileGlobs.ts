import { posix } from 'node:path';
// The default entry point is a bundle, in which the build cannot see the packages that need a licence notice.
import { minimatch } from 'minimatch/raw';

export const isGlob = (text: string): boolean => /[*?[]/.test(text);

/** Only `*`, `?` and `[…]` are special, and they also match a leading dot, as in Go and in Python's fnmatch. */
export const matchesName = (name: string, pattern: string): boolean =>
  minimatch(name, pattern, { dot: true, nobrace: true, noext: true, nonegate: true, nocomment: true });

/** As glob(3), which Redis uses for `include`: only a dot matches the leading dot of a hidden file. */
export const matchesAsGlob = (name: string, pattern: string): boolean =>
  matchesName(name, pattern) && (!name.startsWith('.') || /^\\?\./.test(pattern));

/** The paths that match, sorted. Any part of the pattern may have wildcards. */
export function expandGlob(pattern: string, namesIn: (folder: string) => readonly string[]): string[] {
  const parent = posix.dirname(pattern);
  const folders = isGlob(parent) ? expandGlob(parent, namesIn) : [parent];
  const matchesIn = (folder: string): string[] =>
    namesIn(folder)
      .filter((name) => matchesAsGlob(name, posix.basename(pattern)))
      .map((name) => posix.join(folder, name));
  return folders.flatMap(matchesIn).sort();
}

import { minimatch } from 'minimatch';

/** Only `*`, `?` and `[…]` are special, and they also match a leading dot, as in Go and in Python's fnmatch. */
export const matchesName = (name: string, pattern: string): boolean =>
  minimatch(name, pattern, { dot: true, nobrace: true, noext: true, nonegate: true, nocomment: true });

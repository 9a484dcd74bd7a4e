// The default entry point is a bundle, in which the build cannot see the packages that need a licence notice.
import { minimatch } from 'minimatch/raw';

/** Only `*`, `?` and `[…]` are special, and they also match a leading dot, as in Go and in Python's fnmatch. */
export const matchesName = (name: string, pattern: string): boolean =>
  minimatch(name, pattern, { dot: true, nobrace: true, noext: true, nonegate: true, nocomment: true });

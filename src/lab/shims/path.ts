/** Browser shim for node:path. */
import { basename, dirname, extname, isAbsolute, join, normalize, relative, resolve, sep } from 'pathe';

export { basename, dirname, extname, isAbsolute, join, relative, resolve, sep };

/** Not that of pathe, which would add its matcher of globs to each script. */
export const posix = { basename, dirname, extname, isAbsolute, join, normalize, relative, resolve, sep };

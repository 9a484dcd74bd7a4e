import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

/** A file in the package's `dist/` folder, whether the caller runs from a bundle, a compiled module or the sources. */
export function distFile(name: string): URL {
  const manifest = createRequire(import.meta.url).resolve('sentinelsim/package.json');
  return new URL(`dist/${name}`, pathToFileURL(manifest));
}

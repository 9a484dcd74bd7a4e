/** Builds the `sentinelsim lab` page for the package, or as a static site in a folder: `tsx scripts/build/lab.ts [folder]`. */
import { buildLab } from './lab/build.ts';

await buildLab(process.argv[2] ?? 'dist/lab');

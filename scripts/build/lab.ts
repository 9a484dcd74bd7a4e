/** Builds the `sentinelsim lab` page as a static site: `tsx scripts/build/lab.ts [folder]`. */
import { buildLab } from './lab/build.ts';

await buildLab(process.argv[2] ?? 'dist/lab');

/** Builds the `sentinelsim lab` page as a static site: `tsx scripts/lab.ts [folder]`. */
import { buildLab } from './lab/build.ts';

await buildLab(process.argv[2] ?? 'dist/lab');

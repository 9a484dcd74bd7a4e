import { memoize } from '../util/memoize.ts';
import { lintContextOf } from './check/loadLintContext.ts';

/** The files of a run, read once: loading can render a chart and run start scripts. */
export const filesOf = memoize(lintContextOf);

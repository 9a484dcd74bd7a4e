/** The models of client libraries, for the runs that have some. */
import type * as Libraries from '../../../../models/client/libraries/index.ts';
import { wanted, wantedTable } from './wanted.ts';

const there = () => wanted<typeof Libraries>('sentinelsimLibraries', 'libraries.js');

export const findLibrary: typeof Libraries.findLibrary = (like) => there().findLibrary(like);
export const libraryBehaviour = wantedTable(() => there().libraryBehaviour);

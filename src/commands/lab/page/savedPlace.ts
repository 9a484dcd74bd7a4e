/** Keeps a student's place in a course across a reload of the tab. */
import type { LabInput } from '../labInput.ts';
import type { ClusterLayout } from '../layout/clusterLayout.ts';

export interface Place {
  readonly title: string;
  readonly progress: Partial<
    Pick<LabInput, 'seed' | 'changes' | 'at' | 'quizChoice' | 'stepIndex' | 'isExploring'>
  >;
  /** The editor's histories, by title. */
  readonly layouts: readonly (readonly [string, readonly ClusterLayout[]])[];
}

const storageKey = () => `sentinelsim ${location.href}`;

/** A browser may deny storage, such as in a sandboxed frame. The lab then starts from the beginning. */
function withStorage<Result>(use: (storage: Storage) => Result): Result | null {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

export const savedPlace = (): Place | null =>
  withStorage((storage) => JSON.parse(storage.getItem(storageKey()) ?? 'null'));

export function savePlaceOnLeaving(currentPlace: () => Place | null): void {
  const save = () => withStorage((storage) => storage.setItem(storageKey(), JSON.stringify(currentPlace())));
  addEventListener('pagehide', save);
  // A phone may discard a background tab without a pagehide event.
  addEventListener('visibilitychange', save);
}

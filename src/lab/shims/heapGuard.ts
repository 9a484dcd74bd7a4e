/** Replaces src/util/heapGuard.ts, because a browser does not report the size of its heap. */

export function assertHeapHasRoom(): void {}

export const fitsInHeap = (): boolean => true;

export const largerHeapAdvice = (): string => '';

/** V8 flags that tune garbage collection and JIT compilation for simulation runs. */
import { setFlagsFromString } from 'node:v8';

/**
 * Node 20 has V8 11.3. Later versions have a cheaper compiler tier before TurboFan and lack
 * `--interrupt-budget`.
 */
const IS_NODE_20_V8 = process.versions.v8.startsWith('11.3.');

/** Maximum bytecode size of a function that V8 inlines. */
const MAX_INLINED_BYTES = { usual: 460, small: 60 };
let maxInlinedBytes = 0;

/**
 * Disables pretenuring. A run lasts about 2 ms, but V8 treats objects that happen to survive a collection as
 * long-lived, and each such object retains its whole simulation until the next full collection.
 */
function setCommonFlags(inlinedBytes: number): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
  // The patterns of users' scripts become regular expressions, which could otherwise take exponential time.
  setFlagsFromString('--enable-experimental-regexp-engine-on-excessive-backtracks');
  if (!IS_NODE_20_V8) return;
  // Three times the default: V8 gathers better type feedback before it optimizes, and compiles half as much.
  setFlagsFromString('--interrupt-budget=200000');
  // V8 aborts if this limit drops during a background compilation, so a later call only raises it.
  maxInlinedBytes = Math.max(maxInlinedBytes, inlinedBytes);
  setFlagsFromString(`--max-inlined-bytecode-size=${maxInlinedBytes}`);
}

/**
 * Tunes V8 for many runs. Its young-generation collections (scavenges) are too small to benefit from parallel
 * threads. Work of a few seconds (`isBrief`) does not repay the compilation of heavily inlined code.
 */
export function tuneV8ForManyRuns(isBrief = false): void {
  setCommonFlags(isBrief ? MAX_INLINED_BYTES.small : MAX_INLINED_BYTES.usual);
  setFlagsFromString('--no-parallel-scavenge');
  // By default, the heap may grow to four times the checkpoints of a large cluster before it is collected.
  setFlagsFromString('--heap-growing-percent=100');
}

/** Tunes V8 for a process that exits after a few runs, before heavily optimized code would pay off. */
export function tuneV8ForFewRuns(): void {
  setCommonFlags(MAX_INLINED_BYTES.small);
}

/** How V8 is set for many runs in one process. */
import { setFlagsFromString } from 'node:v8';

/** The V8 of Node 20; later ones have a cheaper compiler before TurboFan, and no such flag. */
const IS_EAGER = process.versions.v8.startsWith('11.3.');

/** Functions of up to so many bytes of bytecode are compiled into their callers; `usual` is V8's own. */
const INLINED_BYTES = { usual: 460, small: 60 };

/**
 * Keeps V8 from placing the objects of a run among the long-lived ones: a run lasts two milliseconds, but V8 takes what
 * happens to be alive at a collection for durable, and each such object keeps its whole world until the next full one.
 */
function tune(inlinedBytes: number): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
  if (!IS_EAGER) return;
  // Three times its own patience: by then it knows better what a function meets, and compiles half as much.
  setFlagsFromString('--interrupt-budget=200000');
  setFlagsFromString(`--max-inlined-bytecode-size=${inlinedBytes}`);
}

/** For many runs. What is left to collect is too little to be shared among threads. */
export function tuneCollector(): void {
  tune(INLINED_BYTES.usual);
  setFlagsFromString('--no-parallel-scavenge');
}

/** For a process that answers after a few runs: V8's best code would be ready when the answer is out. */
export function tuneForOneAnswer(): void {
  tune(INLINED_BYTES.small);
}

import { readFileSync } from 'node:fs';

/** The time in which any process of the machine has waited for a processor. */
export const cpuWaitMs = () =>
  Number(/total=(\d+)/.exec(readFileSync('/proc/pressure/cpu', 'utf8'))![1]) / 1000;

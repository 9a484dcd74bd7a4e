/** The keys of a scenario and of `x-sentinelsim` that describe the data and the load. */
export const WORKLOAD_KEYS = [
  'data',
  'load',
  'wait',
  'valueSize',
  'keyMemory',
  'keysExpire',
  'compression',
  'savingSpeed',
  'loadingSpeed',
  'bandwidth',
] as const;

export type WorkloadKey = (typeof WORKLOAD_KEYS)[number];

/** The built-in checks of `sentinelsim test` that can fail, with what each expects. A scenario can expect them too. */
export const CHECK_STATEMENTS = {
  'keeps-data': 'data from before the fault is kept',
  'takes-over': 'a failed master is replaced',
  'writes-go-on': 'writes resume before the fault is repaired',
  'comes-back': 'the cluster recovers after the fault',
  // It is checked only where a threshold or a scenario asks for it.
  'survives-next-crash': 'survives the next crash',
} as const;

export type CheckName = keyof typeof CHECK_STATEMENTS;

export const CHECK_NAMES = Object.keys(CHECK_STATEMENTS) as CheckName[];

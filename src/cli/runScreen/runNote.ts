/** A remark on a run, about behaviour that the reader may not expect. */
export interface RunNote {
  readonly text: string;
  /** The ids of the protocol rules (in docs/reference/protocol-rules.md) that explain it. Shown only with `--verbose`. */
  readonly rules: readonly string[];
  /** True for normal behaviour, which the default screen leaves out. */
  readonly isRoutine: boolean;
  readonly hasFix?: true;
}

export function warning(text: string, ...rules: readonly string[]): RunNote {
  return { text, rules, isRoutine: false };
}

export function remark(text: string, ...rules: readonly string[]): RunNote {
  return { text, rules, isRoutine: true };
}

/** A broken state, and the instruction that undoes it. */
export function defectNote(text: string, fix: string, ...rules: readonly string[]): RunNote {
  return { ...warning(`${text} Fix: ${fix} (not simulated).`, ...rules), hasFix: true };
}

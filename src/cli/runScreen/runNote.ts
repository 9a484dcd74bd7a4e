/** A remark on a run, about behaviour that the reader may not expect. */
export interface RunNote {
  readonly text: string;
  /** The ids of the protocol rules (in docs/reference/protocol-rules.md) that explain it. Shown only with `--verbose`. */
  readonly rules: readonly string[];
  /** True for normal behaviour, which the default screen leaves out. */
  readonly isRoutine: boolean;
  /** The two parts of `text`, if it tells of a broken state. The fix is an instruction without a full stop. */
  readonly defect?: { readonly text: string; readonly fix: string };
}

export function warning(text: string, ...rules: readonly string[]): RunNote {
  return { text, rules, isRoutine: false };
}

export function remark(text: string, ...rules: readonly string[]): RunNote {
  return { text, rules, isRoutine: true };
}

/** A broken state, and the instruction that undoes it. */
export function defectNote(text: string, fix: string, ...rules: readonly string[]): RunNote {
  return { ...warning(`${text} Fix: ${fix} (not simulated).`, ...rules), defect: { text, fix } };
}

import type { Position } from '../../util/parsing/diagnostic.ts';

/** `build:`. */
export interface Build {
  readonly at: Position;
  /** A folder on this machine. */
  readonly context: string;
  /** A path on this machine, or the text of `dockerfile_inline`. */
  readonly dockerfile: { readonly file: string } | { readonly text: string; readonly at: Position };
  readonly args: ReadonlyMap<string, string>;
  /** The stage to build; null: the last. */
  readonly target: string | null;
  /** `additional_contexts`: name → folder on this machine. */
  readonly contexts: ReadonlyMap<string, string>;
}

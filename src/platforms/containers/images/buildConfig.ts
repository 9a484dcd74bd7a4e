import type { Position } from '../../../util/parsing/diagnostic.ts';

/** The `build:` section of a Compose service. */
export interface BuildConfig {
  readonly at: Position;
  /** The build context: a folder on the local machine. */
  readonly context: string;
  /** A path on the local machine, or the text of `dockerfile_inline`. */
  readonly dockerfile: { readonly file: string } | { readonly text: string; readonly at: Position };
  readonly args: ReadonlyMap<string, string>;
  /** The stage to build. Null for the last stage. */
  readonly target: string | null;
  /** `additional_contexts`: maps a name to a folder on the local machine. */
  readonly contexts: ReadonlyMap<string, string>;
}

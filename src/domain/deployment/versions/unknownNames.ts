/** Reports the directives, values and commands that the tables lack, on versions that may have more than the tables. */

import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { addNotChecked } from '../coverage.ts';
import { formatVersion, type ServerVersion } from './serverVersion.ts';
import { hasKnownDirectives, isFloating } from './versions.ts';

/** Anything else is no directive of any version, such as a line of a file in another format. */
const DIRECTIVE_NAME = /^[a-z][a-z\d_.-]*$/i;

export const mayHaveDirective = (server: ServerVersion | undefined, name: string): server is ServerVersion =>
  !hasKnownDirectives(server) && DIRECTIVE_NAME.test(name);

interface UnknownName {
  readonly at: Position;
  /** The directive, which is the item to allow. */
  readonly item: string;
  /** Such as "the directive foo". It quotes no value, which may be a secret. */
  readonly subject: string;
  readonly hint?: string;
}

export function reportUnknownName(
  problems: Problems,
  server: ServerVersion,
  { at, item, subject, hint }: UnknownName,
): void {
  const version = `${isFloating(server) ? 'the newest ' : ''}${formatVersion(server)}`;
  const message = `${subject} is unknown to the simulation; if ${version} lacks it too, the node does not start`;
  addNotChecked(problems, at, item, hint ? `${message} (${hint})` : message);
}

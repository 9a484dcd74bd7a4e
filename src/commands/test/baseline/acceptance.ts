/** Lets a team accept one change. Its id follows from both versions of the files, so it fits no later change. */

import { scryptSync } from 'node:crypto';
import { ACCEPT_COMMENT } from '../../../domain/deployment/allowedRules.ts';
import { textOrEmpty } from '../../../util/parsing/readFiles.ts';
import type { ChangedLines } from './changedLines.ts';

export interface Acceptance {
  readonly id: string;
  readonly isAccepted: boolean;
}

const withoutComments = (text: string): string =>
  text
    .replace(ACCEPT_COMMENT, '')
    .split('\n')
    .flatMap((line) => (/^\s*(?:#(?!!)|$)/.test(line) ? [] : line.trimEnd()))
    .join('\n');

const idsIn = (text: string): string[] =>
  [...text.matchAll(ACCEPT_COMMENT)].map(([, id]) => id!.toLowerCase());

/** `files` pairs each file of the target with that of the baseline. A comment that the baseline has too is used up. */
export function acceptanceOf(
  files: readonly (readonly [string, string])[],
  changedLines: readonly ChangedLines[],
  given: readonly string[] = [],
): Acceptance {
  const texts = files.map((pair) => pair.map(textOrEmpty));
  const edited = texts.map((pair) => pair.map(withoutComments)).filter(([now, old]) => now !== old);
  const content = JSON.stringify([edited.sort(), changedLines.map(({ text }) => text).sort()]);
  // The files may hold passwords, which a fast hash would let a reader of the report guess.
  const id = scryptSync(content, 'sentinelsim', 4).toString('hex');
  const countIn = (side: number): number =>
    texts.flatMap((pair) => idsIn(pair[side]!)).filter((each) => each === id).length;
  return { id, isAccepted: given.includes(id) || countIn(0) > countIn(1) };
}

export const howToAccept = ({ id }: Acceptance): string =>
  `To accept only this change, pass --accept ${id}, or add this line to a file of the deployment:`;

export const acceptComment = ({ id }: Acceptance): string => `# sentinelsim: accept ${id}`;

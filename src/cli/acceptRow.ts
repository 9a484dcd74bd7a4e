/** How a report says which option accepts the reasons for its WARN. */

import { shellQuote } from '../util/text/shellCommand.ts';

const optionOf = (ids: readonly string[]): string => `--set ${shellQuote(`allow=${ids.join(',')}`)}`;

/** One line, however long, so that it can be pasted. Empty without ids. */
export function acceptRow(ids: readonly string[] = []): string[] {
  return ids.length === 0 ? [] : [`Accept   ${optionOf(ids)}`];
}

/** For Markdown and HTML. */
export function acceptSentences(ids: readonly string[]): string[] {
  return ids.length === 0 ? [] : [`To accept the WARN, pass ${optionOf(ids)}`];
}

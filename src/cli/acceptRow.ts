/** How a report says which option accepts the reasons for its WARN. A headline tells only one of several. */

import { shellQuote } from '../util/text/shellCommand.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../util/text/wrap.ts';
import { reasonsOfIds } from './acceptedReasons.ts';

const LABEL = 'Accept   ';

const optionOf = (ids: readonly string[]): string => `--set ${shellQuote(`allow=${ids.join(',')}`)}`;

function reasonsRow(ids: readonly string[]): string[] {
  if (ids.length === 1) return [];
  const lines = wrap(reasonsOfIds(ids).join(' · '), PAGE_WIDTH - LABEL.length);
  return withLabelColumn('Reasons', lines, LABEL.length);
}

/** The option has one line, however long, so that it can be pasted. Empty without ids. */
export function acceptRow(ids: readonly string[] = []): string[] {
  return ids.length === 0 ? [] : [...reasonsRow(ids), LABEL + optionOf(ids)];
}

/** For Markdown and HTML. */
export function acceptSentences(ids: readonly string[]): string[] {
  if (ids.length === 0) return [];
  const reasons = ids.length === 1 ? '' : `Reasons: ${reasonsOfIds(ids).join('; ')}. `;
  return [`${reasons}To accept the WARN, pass ${optionOf(ids)}`];
}

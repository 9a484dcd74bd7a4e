/** What a run document holds beside what happened: the scenario with its deployment, so that anybody can play it again. */

import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../../input/recordings/dialects.ts';
import { fromPlainText, plainText } from '../../util/text/plainText.ts';
import { VERSION } from '../../util/version.ts';
import { withoutSecrets } from './withoutSecrets.ts';

export function playedText(prepared: PreparedRun): string {
  return plainText(withoutSecrets(prepared));
}

/** The document in JSON; `played` is what {@link playedText} gives. */
export function documentText(document: RunDocument, played: string): string {
  return `${JSON.stringify(document).slice(0, -1)},"played":${played}}`;
}

/** Null: nothing can be played, or another version did, whose clusters may have been described in other words. */
export function playedIn({ source, played }: ExplainableRun): PreparedRun | null {
  if (played === undefined || source !== `sentinelsim ${VERSION}`) return null;
  return fromPlainText<PreparedRun>(JSON.stringify(played));
}

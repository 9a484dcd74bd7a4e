/** Findings for evidence that no symptom has used: defects of the configuration, and warnings without a signature. */

import { KNOWN_CAUSES } from '../../../../domain/causes/allCauses.ts';
import { FACTS } from '../../../../domain/causes/facts.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { step } from '../../../../explain/explanation.ts';
import { adviceFor, adviceOnDenials } from '../../../../explain/replies/diagnosis/advice.ts';
import type { Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import { factStep, ruleStep, sentence } from '../../../../explain/replies/diagnosis/notes.ts';
import { loggedText } from '../../../../explain/replies/diagnosis/quotes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { OMITTED } from '../../../../util/text/shownWords.ts';

const MAX_QUOTES = 20;
const DECISIVE_QUOTES = 3;

const base = { at: 0, until: null, ahead: null, follows: [], toChange: [], unknown: [] } as const;

/** They come after the findings that explain a symptom. */
export function configFindings(
  { facts, ruleFindings = [] }: Facts,
  others: readonly DraftFinding[],
): DraftFinding[] {
  const named = new Set(others.flatMap(({ causes = [] }) => causes));
  const ofExcerpts = KNOWN_CAUSES.flatMap((cause): DraftFinding[] => {
    const fact = facts.find(
      ({ kind }) => [cause.confirmedBy, cause.typicalFacts].flat().includes(kind) && FACTS[kind].isDefect,
    );
    if (
      fact === undefined ||
      named.has(cause.id) ||
      facts.some(
        ({ kind }) =>
          FACTS[kind].isLasting && cause.excludedBy?.includes(kind) && FACTS[kind].scope === 'group',
      )
    )
      return [];
    return [
      {
        ...base,
        kind: 'cause',
        subject: fact.node,
        title: `Possible cause: ${cause.title}`,
        steps: [factStep(fact)],
        causes: [cause.id],
        follows: [
          FACTS[fact.kind].answers.includes('config')
            ? 'This holds if the pasted configuration is complete and in effect'
            : 'Nothing in the input ties this to the time of a symptom',
          sentence(cause.meaning),
        ],
        toChange: [adviceOnDenials(cause, facts) ?? adviceFor(cause)],
        isMinor: true,
      },
    ];
  });
  const ofRules = ruleFindings
    .filter(({ isError, cause }) => isError && !named.has(cause?.id ?? ''))
    .map(
      (each): DraftFinding => ({
        ...base,
        kind: 'cause',
        subject: each.rule,
        title: `The deployment has an error, which may or may not explain this incident: ${each.rule}`,
        steps: [ruleStep(each)],
        causes: each.cause === undefined ? [] : [each.cause.id],
        toChange: [sentence(each.fix)],
        isMinor: true,
      }),
    );
  return [...ofRules, ...ofExcerpts];
}

/** `lines` are warnings and errors that neither the import nor a signature knows. `last` of them end a start. */
export function unknownWarningFindings(
  lines: readonly ImportedLine[],
  last: readonly ImportedLine[],
): DraftFinding[] {
  const kinds = [
    ...groupBy(
      [...last, ...lines.toReversed()],
      ({ node, text, file, line }) =>
        `${node} ${text === OMITTED ? `${file}:${line}` : text.replaceAll(/\d+/g, '')}`,
    ).values(),
  ];
  const [first] = last.length > 0 ? last : lines;
  if (first === undefined) return [];
  const steps = kinds.slice(0, MAX_QUOTES).map(([line], index) => {
    const { t, node, isStamped } = line!;
    const importance = index < DECISIVE_QUOTES ? 'high' : 'low';
    return step(isStamped ? t : null, node || 'the input', loggedText(line!), { importance });
  });
  return [
    {
      ...base,
      kind: last.length > 0 ? 'cause' : 'observation',
      ...(last.length > 0 && { causes: [] }),
      subject: first.node,
      title:
        last.length > 0
          ? `The log of ${first.node} ends with warnings during a start, before it was ready. They match no known cause`
          : 'These warnings and errors match no known cause',
      at: first.t,
      steps: steps.sort((a, b) => (a.at ?? 0) - (b.at ?? 0)),
    },
  ];
}

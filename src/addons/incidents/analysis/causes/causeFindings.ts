/** Turns the known causes that imported logs show into findings. */

import { denialInError } from '../../../../domain/causes/denialAdvice.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { type Step, step } from '../../../../explain/explanation.ts';
import { adviceFor, adviceOnDenials, adviceText } from '../../../../explain/replies/diagnosis/advice.ts';
import type { Fact, Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import {
  namesOf,
  type SymptomNotes,
  sentence,
  shortList,
  symptomNotes,
} from '../../../../explain/replies/diagnosis/notes.ts';
import { loggedText } from '../../../../explain/replies/diagnosis/quotes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { capitalize, formatNumber } from '../../../../util/text/format.ts';
import type { SignatureMatches } from './matchSignatures.ts';
import { countOf, lastTimeOf } from './nodeLogs.ts';
import type { SignatureMatch, SymptomSignature } from './signature.ts';

const MAX_STEPS = 12;
/** The steps that the first screen may show, so that the fix fits too. */
const DECISIVE_STEPS = 3;
const MAX_NAMED = 3;
const MAX_TIMES = 50;
const MINOR_RANK = 3;

interface Evaluated extends SignatureMatches {
  /** Absent for the signature of one cause. */
  readonly notes?: SymptomNotes;
}

/** Evaluates each match of a symptom. Matches with the same result make one finding. */
function evaluated(
  signature: SymptomSignature,
  matches: readonly SignatureMatch[],
  allFacts: Facts,
): Evaluated[] {
  const all = matches.map((match) => {
    const { lines, address, name } = match;
    const times = lines.slice(-MAX_TIMES).flatMap(({ t, lastT }) => [t, lastT]);
    const symptom = { id: signature.symptom, observer: lines[0]!.node, address, name, times };
    const facts = [...(signature.facts ?? []), ...(match.facts ?? [])];
    return { match, notes: symptomNotes({ ...symptom, facts }, allFacts) };
  });
  // A cause that the logs or an invariant show has a finding of its own.
  const open = all.filter(({ notes }) => !notes.isToldElsewhere);
  return [...groupBy(open, ({ notes }) => `${notes.verdict} ${notes.diagnosis.candidates}`).values()].map(
    (group) => ({
      signature,
      matches: group.map(({ match }) => match),
      notes: group[0]!.notes,
    }),
  );
}

/** Certain causes come first, then likely ones, then open symptoms, then minor ones and those that were over. */
export function causeFindings(found: readonly SignatureMatches[], allFacts: Facts): DraftFinding[] {
  const rankOf = ({ signature, matches, notes }: Evaluated) => {
    if (signature.isMinor || matches.every(({ isMinor }) => isMinor) || hasEnded(matches)) return MINOR_RANK;
    if (notes === undefined) return isOpen(matches) ? 2 : 0;
    return notes.diagnosis.isConfirmed ? 0 : notes.verdict === null ? 2 : 1;
  };
  return found
    .flatMap(({ signature, matches }): Evaluated[] =>
      'cause' in signature ? [{ signature, matches }] : evaluated(signature, matches, allFacts),
    )
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map((each) => ({
      ...findingOf(each, allFacts),
      ...(rankOf(each) === MINOR_RANK ? { isMinor: true } : {}),
    }));
}

function isOpen(matches: readonly SignatureMatch[]): boolean {
  return matches.every(({ unknown }) => unknown !== undefined);
}

function hasEnded(matches: readonly SignatureMatch[]): boolean {
  return matches.every(({ endedBy }) => endedBy !== undefined);
}

/** The commands of a replica that its master has answered with NOPERM. */
function loggedDenials(lines: readonly ImportedLine[]): Fact[] {
  return lines.flatMap(({ node, text }) => {
    const denial = { requester: 'replica', ...denialInError(text) } as const;
    return denial.rules ? { node, text, kind: 'sync-denied', denial } : [];
  });
}

function findingOf({ signature, matches, notes: ofSymptom }: Evaluated, allFacts: Facts): DraftFinding {
  const lines = matches.flatMap((match) => match.lines);
  const [first] = matches as [SignatureMatch];
  const observer = first.lines[0]!.node;
  const names = namesOf({ name: first.name, address: first.address, observer });
  const notes =
    'cause' in signature
      ? {
          follows: [sentence(signature.cause.meaning, names)],
          fixes: [
            adviceOnDenials(signature.cause, [...allFacts.facts, ...loggedDenials(lines)]) ??
              adviceFor(signature.cause, names, !isOpen(matches) && !hasEnded(matches)),
          ],
          unknown: [],
        }
      : ofSymptom!;
  const distinct = (texts: readonly (string | undefined)[]) => [
    ...new Set(texts.flatMap((text) => text || [])),
  ];
  const observers = distinct(matches.map((match) => match.lines[0]!.node));
  const addresses = distinct(matches.map(({ address }) => address)).filter(
    (each) => !observers.includes(each),
  );
  const where = [
    ...(observers.length === 0 ? [] : [`logged by ${shortList(observers)}`]),
    ...(addresses.length === 0 ? [] : [`about ${shortList(addresses)}`]),
  ].join(', ');
  const label = isOpen(matches) ? 'Possible cause' : 'Cause';
  const title =
    'cause' in signature
      ? `${label}: ${signature.cause.title}`
      : (ofSymptom!.verdict ?? capitalize(signature.title));
  const isGeneral = matches.some(({ fix }) => fix === undefined);
  const ownFixes = matches.flatMap(({ fix }) => fix ?? []);
  const ends = matches.flatMap(({ endedBy }) => endedBy ?? []);
  return {
    kind: 'cause',
    subject: observer,
    title: where === '' ? title : `${title} (${where})`,
    at: lines.reduce((earliest, { t }) => Math.min(earliest, t), Number.POSITIVE_INFINITY),
    until: hasEnded(matches) ? lastTimeOf(ends) : null,
    steps: [...stepsOf([...lines, ...ends]), ...(ofSymptom?.steps ?? [])],
    ahead: null,
    causes: 'cause' in signature ? [signature.cause.id] : ofSymptom!.diagnosis.candidates,
    ...(ofSymptom && { diagnosis: ofSymptom.diagnosis }),
    follows: [
      ...distinct(matches.map(({ follows }) => follows)).slice(0, MAX_NAMED),
      ...(hasEnded(matches)
        ? ['This was over when the node synced or was promoted']
        : isOpen(matches) || !isGeneral
          ? []
          : notes.follows),
    ],
    toChange: [
      ...[...groupBy(ownFixes, adviceText).values()].map(([first]) => first!).slice(0, MAX_NAMED),
      ...(isGeneral ? notes.fixes : []),
    ],
    unknown: [...notes.unknown, ...distinct(matches.map(({ unknown }) => unknown)).slice(0, MAX_NAMED)],
  };
}

/** Quotes each kind of line once for each node. Events that differ in an address are different kinds. */
function stepsOf(lines: readonly ImportedLine[]): Step[] {
  const kindOf = ({ node, text }: ImportedLine) =>
    `${node} ${/^[+-]/.test(text) ? text : text.replaceAll(/\d+/g, '')}`;
  return [...groupBy([...new Set(lines)], kindOf).values()]
    .slice(0, MAX_STEPS)
    .map((group, index) => {
      const { t, node, isStamped } = group[0]!;
      const count = countOf(group);
      const what = `${loggedText(group[0]!)}${count === 1 ? '' : ` (${formatNumber(count)} times)`}`;
      return step(isStamped ? t : null, node === '' ? null : node, node === '' ? `a process ${what}` : what, {
        numbers: { count, lastAtMs: lastTimeOf(group) },
        importance: index < DECISIVE_STEPS ? 'high' : 'low',
      });
    })
    .sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

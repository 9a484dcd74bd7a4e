/** Words the evaluation of a symptom. */

import { uniqBy } from 'es-toolkit';
import { type Cause, type CauseNames, withNames } from '../../../domain/causes/cause.ts';
import { FACTS, type FactKind } from '../../../domain/causes/facts.ts';
import { QUESTIONS, type Question } from '../../../domain/causes/questions.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatList, formatNumber, withoutFullStop } from '../../../util/text/format.ts';
import { type Diagnosis, type Step, step } from '../../explanation.ts';
import { adviceFor, adviceOnDenials, type DiagnosisAdvice, reworded } from './advice.ts';
import { type CauseEvaluation, evaluate, typicalAnswer } from './evaluate.ts';
import { APPLICATION, type Fact, type Facts, type RuleFinding, type Symptom } from './fact.ts';
import type { OpenPoint } from './requests.ts';

/** Texts are sentences without a full stop. */
export interface SymptomNotes {
  /** The title of the finding. Null while no cause is confirmed or likely. */
  readonly verdict: string | null;
  readonly diagnosis: Diagnosis;
  readonly candidateTitles: readonly string[];
  /** Whether its cause has a finding of its own. */
  readonly isToldElsewhere: boolean;
  /** The facts that decided it. */
  readonly facts: readonly Fact[];
  readonly steps: readonly Step[];
  readonly follows: readonly string[];
  readonly fixes: readonly DiagnosisAdvice[];
  readonly unknown: readonly OpenPoint[];
}

export const sentence = (text: string, names: CauseNames = {}) => withoutFullStop(withNames(text, names));

/** Splits `host:port` at its last colon, because an IPv6 address has several. */
export function splitAddress(address: string): { readonly host: string; readonly port: string } {
  const at = address.lastIndexOf(':');
  return at < 0 ? { host: address, port: '' } : { host: address.slice(0, at), port: address.slice(at + 1) };
}

export function namesOf({ name, address, observer }: Omit<Symptom, 'id'>): CauseNames {
  const { host, port } = splitAddress(address ?? '');
  return { name, master: address, observer, host: host.replace(/^\[(.*)\]$/, '$1'), port };
}

const placeOf = (source: Fact['source']) => (source === undefined ? '' : ` (${source.file}:${source.line})`);

export function factStep({ t, node, text, source }: Fact): Step {
  return step(t ?? null, node, `${text}${t === undefined ? placeOf(source) : ''}`, { importance: 'high' });
}

export function ruleStep({ rule, message, source }: RuleFinding): Step {
  return step(null, null, `check finds ${rule}${placeOf(source)}: ${sentence(message)}`, {
    importance: 'high',
  });
}

function stepsOf({ facts, ruleFindings }: CauseEvaluation): Step[] {
  const firstOfEachKind = [
    ...groupBy(
      facts.filter(({ kind }) => !kind.startsWith('replies-without')),
      ({ kind }) => kind,
    ).values(),
  ].map(([first]) => first!);
  const firstOfEachRule = uniqBy(ruleFindings, ({ rule }) => rule);
  return [
    ...uniqBy(firstOfEachKind.map(factStep), ({ node, what }) => `${node} ${what}`),
    ...firstOfEachRule.map(ruleStep),
  ];
}

function conditionOf(cause: Cause, { question, causes }: CauseEvaluation): string {
  const kind = question === null ? null : typicalAnswer(question, cause);
  if (kind === null) return `if ${cause.title}:`;
  const isShared = causes.some((other) => other !== cause && other.typicalFacts?.includes(kind));
  return `if ${FACTS[kind].text}${isShared ? ', one possibility' : ''}: ${cause.title}.`;
}

/** Each produces the symptom whatever else is wrong. */
const SUFFICIENT_FACTS: readonly FactKind[] = ['name-unknown', 'no-connection'];
const MAX_NAMED_OTHERS = 2;

function othersNotes(others: readonly Cause[]): string[] {
  const names =
    others.length > MAX_NAMED_OTHERS
      ? `${others.length} other causes, which --json lists`
      : others.map(({ title }) => title).join('; ');
  return others.length === 0 ? [] : [`Less likely, but not excluded: ${names}`];
}

/** Asks only for the kind of config file that is still missing. */
function requestFor(question: Question, { configs = [] }: Facts): string {
  if (question !== 'config' || configs.length === 0) return QUESTIONS[question];
  return `the config files of the ${configs.includes('server') ? 'Sentinels' : 'servers'}`;
}

export function symptomNotes(symptom: Symptom, allFacts: Facts): SymptomNotes {
  const evaluation = evaluate(symptom, allFacts);
  const { causes, others, certainty, question, facts, ruleFindings } = evaluation;
  const isConfirmed = certainty === 'confirmed';
  // The application cannot answer a command, but PING tests the way from its host.
  const observer = symptom.observer === APPLICATION && question !== 'PING' ? 'a Sentinel' : symptom.observer;
  const [onlyName, otherName] = new Set(allFacts.memberEntries?.map(({ name }) => name));
  const names = namesOf({
    ...symptom,
    observer,
    name: symptom.name || (otherName === undefined ? onlyName : ''),
  });
  const request = question === null ? null : sentence(requestFor(question, allFacts), names);
  const base = {
    candidateTitles: causes.map(({ title }) => title),
    isToldElsewhere: isConfirmed && facts.some(({ cause }) => cause !== undefined),
    facts,
    steps: stepsOf(evaluation),
    diagnosis: {
      symptom: evaluation.id,
      about: symptom.address ?? null,
      candidates: causes.map(({ id }) => id),
      otherCandidates: others.map(({ id }) => id),
      isConfirmed,
      facts: facts.map(({ kind, node, t = null, source = null }) => ({ kind, node, at: t, source })),
      question: request,
      questionId: question,
    },
  };
  const kinds = [...(symptom.facts ?? []), ...facts.map(({ kind }) => kind)];
  const isSettled = certainty === 'likely' && kinds.some((kind) => SUFFICIENT_FACTS.includes(kind));
  const rest = isSettled ? [] : othersNotes(others);
  if (certainty !== 'open')
    return {
      ...base,
      verdict: `${isConfirmed ? 'Cause' : 'Likely cause'}: ${formatList(causes.map(({ title }) => title))}`,
      follows: [...causes.map(({ meaning }) => sentence(meaning, names)), ...rest],
      fixes: causes.map((cause) => {
        const found = ruleFindings.find((each) => each.cause === cause);
        if (found) return sentence(found.fix, names);
        return adviceOnDenials(cause, allFacts.facts) ?? adviceFor(cause, names, isConfirmed);
      }),
      unknown: [],
    };
  const settle = request === null ? 'No known question is left' : `To settle it, add ${request}`;
  const open =
    causes.length === 0
      ? 'the cause. The evidence fits none of the usual ones, unless parts of it are from other times or nodes'
      : causes.length === 1
        ? `whether ${causes[0]!.title}. It is the last usual cause, but nothing confirms it`
        : `which of ${causes.length} known causes applies, if any`;
  return {
    ...base,
    verdict: null,
    follows: causes.length > 1 && request !== null ? [] : rest,
    fixes: causes.map((cause) =>
      reworded(
        adviceFor(cause, names, false),
        (fix) => `${withNames(conditionOf(cause, evaluation), names)} ${fix}`,
      ),
    ),
    unknown: [{ text: `${open}. ${settle}`, diagnosis: base.diagnosis }],
  };
}

const MAX_NAMED = 4;

export function shortList(items: readonly string[]): string {
  const rest = items.length - MAX_NAMED;
  return formatList(rest > 1 ? [...items.slice(0, MAX_NAMED), `${formatNumber(rest)} more`] : items);
}

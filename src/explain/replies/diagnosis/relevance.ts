/** Decides which facts and answers bear on a symptom: those about the same node or group, at the same time. */
import { isNumeric, leadsBack } from '../../../../models/network/address.ts';
import { FACTS, type FactKind, type FactType } from '../../../domain/causes/facts.ts';
import type { Question } from '../../../domain/causes/questions.ts';
import { SYMPTOMS, type SymptomType } from '../../../domain/causes/symptoms.ts';
import { parseEndpoint } from '../../../domain/liveState/liveState.ts';
import type { AnsweredQuestion, Fact, Facts, Subject, Symptom } from './fact.ts';

/** Time zones differ by multiples of a quarter of an hour. */
const ZONE_STEP_MS = 900_000;
const SENTINEL_PORT = 26_379;
const MAX_ZONE_MS = 14 * 3_600_000;
const NEEDS_OTHER_HOST: readonly FactKind[] = ['listens-locally', 'binds-loopback-first', 'protected'];

function isAtSameTime({ period, isUtc }: Fact, { times }: Symptom): boolean {
  if (period === undefined) return true;
  // A reply has no time, so it may be from that of any log line, but not from that of any entry of the slow log.
  if (times === undefined) return !isUtc;
  const [fromT, toT] = period;
  return times.some((t) => {
    const shiftMs = isUtc ? Math.floor((t - fromT) / ZONE_STEP_MS) * ZONE_STEP_MS : 0;
    return Math.abs(shiftMs) <= MAX_ZONE_MS && t - shiftMs >= fromT && t - shiftMs <= toT;
  });
}

function isAbout(subject: Subject, scope: FactType['scope'], symptom: Symptom): boolean {
  if (subject.name && symptom.name && subject.name !== symptom.name) return false;
  if (scope === 'group') return true;
  const { address } = symptom;
  const own = parseEndpoint(subject.address ?? '');
  const isLocal = own !== null && leadsBack(own.host);
  if ('isAboutAny' in SYMPTOMS[symptom.id] && (address === undefined || subject.address !== address))
    return subject.isSentinel !== false && !subject.isSecondHand && !(isLocal && own.port === SENTINEL_PORT);
  const isAboutSentinel = 'isAboutSentinel' in SYMPTOMS[symptom.id];
  const isSameKind = (subject.isSentinel ?? isAboutSentinel) === isAboutSentinel;
  // A lasting symptom without an address may concern each node of its kind.
  if (address === undefined)
    return isSameKind && !subject.isSecondHand && !('isEvent' in SYMPTOMS[symptom.id]);
  if (subject.address === address || (scope === 'node' && subject.node === address)) return true;
  if (!isSameKind) return false;
  if (address === symptom.observer || subject.node === symptom.observer) return false;
  if (subject.otherAddresses?.includes(address)) return false;
  if (subject.address === undefined) return true;
  // redis-cli on the node's own host shows its state, but not whether others reach it.
  return scope === 'node' && isLocal && own.port === parseEndpoint(address)?.port;
}

export function factsAbout(symptom: Symptom, { facts, memberEntries = [] }: Facts): Fact[] {
  const { isEvent, endedBy, questions }: SymptomType = SYMPTOMS[symptom.id];
  const related = facts.filter(
    (fact) =>
      (isAbout(fact, FACTS[fact.kind].scope, symptom) ||
        (fact.kind === 'logged' && fact.node === symptom.observer)) &&
      isAtSameTime(fact, symptom),
  );
  const isOver =
    symptom.times !== undefined && (isEvent === true || related.some(({ kind }) => kind === endedBy));
  // A loopback address in bind is right for those who use a loopback address.
  const addresses =
    symptom.address === undefined ? memberEntries.map(({ address }) => address) : [symptom.address];
  const isLocal =
    addresses.length > 0 && addresses.every((each) => leadsBack(parseEndpoint(each)?.host ?? ''));
  return related.filter(({ kind }) => {
    const { isLasting, answers } = FACTS[kind];
    if (isLasting) return !(isLocal && NEEDS_OTHER_HOST.includes(kind));
    // An empty list of replicas says nothing about a silent master, nor Sentinel's link about that of a replica.
    return !isOver && answers.some((question) => questions.includes(question));
  });
}

/** The questions that go to the node that a symptom concerns. */
const TO_NODE: readonly Question[] = ['PING', 'INFO', 'ROLE', 'SLOWLOG', 'ACL LOG', 'log'];

/** A hostname or a forwarded port may lead to the node. Its reply then proves nothing, but is not asked for again. */
function mayBeAlias(
  { address, question }: AnsweredQuestion,
  symptom: Symptom,
  { memberEntries = [] }: Facts,
): boolean {
  const [own, wanted] = [address, symptom.address].map((each) => parseEndpoint(each ?? ''));
  if (!own || memberEntries.some((each) => each.address === address)) return false;
  if (!wanted) return true;
  // PING tests the way from another host.
  if (leadsBack(own.host) && !leadsBack(wanted.host)) return question !== 'PING';
  return (
    own.port === wanted.port &&
    (isNumeric(own.host) !== isNumeric(wanted.host) || wanted.host.startsWith(`${own.host}.`))
  );
}

export function isAnswered(question: Question, symptom: Symptom, allFacts: Facts): boolean {
  const { answers } = allFacts;
  if (question === 'log of the replica')
    return (
      symptom.times !== undefined ||
      answers.some((answer) => [question, 'log of a replica'].includes(answer.question))
    );
  // Without a hostname there is nothing to look up, unless the config files show one.
  if (
    question === 'getent' &&
    symptom.address === undefined &&
    !answers.some((each) => each.question === 'config')
  )
    return true;
  const isToNode = TO_NODE.includes(question) && symptom.address !== undefined;
  const scope = !isToNode ? 'group' : question === 'PING' ? 'link' : 'node';
  return answers.some(
    (answer) =>
      answer.question === question &&
      (isAbout(answer, scope, symptom) || (isToNode && mayBeAlias(answer, symptom, allFacts))),
  );
}

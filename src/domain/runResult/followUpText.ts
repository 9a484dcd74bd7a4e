/** The words for a follow-up fault that got worse, and for the row `After` as a whole. */

import {
  capitalize,
  formatDowntime,
  formatExactMs,
  formatList,
  formatNumber,
  pluralize,
} from '../../util/text/format.ts';
import { type AfterRun, type FollowUp, notStartedOf } from './followUp.ts';
import { HARM_TEXTS } from './harmKinds.ts';
import { hasResumed, missingKeysOf } from './nextCrash.ts';
import { crashSentencesOf, obstacleText, spoiltText } from './nextCrashText.ts';
import { mostHarmedClientOf } from './trialHarm.ts';

/** A clause for a headline. */
export function followUpHarmText(followUp: FollowUp): string {
  const { text, harm } = followUp;
  const down = notStartedOf(followUp);
  if (down.length > 0) return `after ${text}, ${formatList(down)} would not start again`;
  return `${text} would now ${HARM_TEXTS[harm]}`;
}

const countText = (count: number): string => (count === 0 ? 'none' : formatNumber(count));

function downtimeTexts({ trial, reference }: FollowUp): [string, string] {
  const { name, downtimeMs } = mostHarmedClientOf(trial, reference)!;
  const beforeMs = reference.clients.find((each) => each.name === name)!.downtimeMs!;
  const before = beforeMs === 0 ? 'they would go on' : `for ${formatDowntime(beforeMs)}`;
  if (downtimeMs !== null) return [`stop writes for ${formatDowntime(downtimeMs)}`, before];
  const whose = trial.clients.some(hasResumed) ? `the writes of ${name}` : 'writes';
  return [`stop ${whose} for over ${formatExactMs(trial.waitedMs)}${obstacleText(trial)}`, before];
}

function outOfSyncTexts({ trial, reference }: FollowUp): [string, string] {
  const before = reference.outOfSync === undefined ? 'no node' : `only ${formatList(reference.outOfSync)}`;
  if (trial.notStarted !== undefined) return [`leave ${formatList(trial.notStarted)} down`, before];
  return [`leave ${formatList(trial.outOfSync!)} out of sync`, before];
}

/** What the fault would do, and what it does in the reference. */
function figureTexts(followUp: FollowUp): [string, string] {
  const { harm, trial, reference } = followUp;
  switch (harm) {
    case 'lost-keys':
      return [`lose ${pluralize(missingKeysOf(trial), 'key')}`, countText(missingKeysOf(reference))];
    case 'lost-writes':
      return [`lose ${pluralize(trial.lostWrites!, 'write')}`, countText(reference.lostWrites!)];
    case 'out-of-sync':
      return outOfSyncTexts(followUp);
    case 'no-master':
      return ['not end with one master that the Sentinels report', 'it would'];
    case 'false-failover':
      return [HARM_TEXTS[harm], 'it would not'];
    default:
      return downtimeTexts(followUp);
  }
}

function followUpSentence(followUp: FollowUp): string {
  const [after, before] = figureTexts(followUp);
  return `${capitalize(followUp.text)} would ${after}; without your actions, ${before}.`;
}

/** The same as the cost of a change: a clause. */
export function costText(followUp: FollowUp): string {
  const [after, before] = figureTexts(followUp);
  const { text, trial, reference } = followUp;
  const isOfFailover =
    followUp.harm === 'lost-writes' && reference.failoverMs === null && trial.failoverMs !== null;
  return `${text} would then ${after}; without the change, ${before}${isOfFailover ? ', as no failover happens' : ''}`;
}

/** The sentences of the row `After`. `hasOtherMasters` if the row must say which master it is about. */
export function afterText({ nextCrash, followUp }: AfterRun, hasOtherMasters: boolean): string {
  if (nextCrash === undefined) return '';
  const { masterName, survives, unsimulatedCommands = [] } = nextCrash;
  const isOfSameMaster = followUp?.masterName === masterName;
  const sentences = crashSentencesOf(nextCrash, hasOtherMasters, !(survives && isOfSameMaster));
  if (followUp !== undefined) sentences.push(followUpSentence(followUp));
  if (unsimulatedCommands.length > 0)
    sentences.push(`That is without the effect of ${formatList(unsimulatedCommands)} (not simulated).`);
  return sentences.join(' ');
}

/** A clause for a headline. Undefined if the actions have made nothing worse. */
export function worseningText({ nextCrash, followUp }: AfterRun): string | undefined {
  if (followUp !== undefined) return followUpHarmText(followUp);
  return nextCrash?.isSpoilt ? spoiltText(nextCrash) : undefined;
}

/** The arguments that add the worse fault to the run. Empty if there is none, or if no plain run is known to show it. */
export function afterOptions({ nextCrash, followUp }: AfterRun): string[] {
  const crash = nextCrash?.other?.trial?.seed === undefined ? nextCrash : nextCrash.other;
  const trial = followUp?.trial ?? crash?.trial;
  if (!trial || trial.preferred !== undefined) return [];
  if (followUp === undefined && !crash!.isSpoilt && trial.seed === undefined) return [];
  const seed = trial.seed ?? (followUp ?? nextCrash!).seed;
  return [
    ...trial.faults!.flatMap((fault) => ['--fault', fault]),
    ...(seed === undefined ? [] : ['--seed', `${seed}`]),
  ];
}

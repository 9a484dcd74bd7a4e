/** Says in a few words what each id accepts, so that the row `Accept` holds nothing that the reader has not seen. */

import { groupBy, uniq } from 'es-toolkit';
import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { FOLLOW_UP_FAULTS } from '../domain/runResult/followUp.ts';
import { HARM_TEXTS } from '../domain/runResult/harmKinds.ts';
import { SURVIVES_NEXT_CRASH } from '../domain/runResult/nextCrash.ts';
import { SURVIVES_RESTARTS } from '../domain/scenario/operations.ts';
import { idOfFailedCheck, RUN_RULES } from '../domain/verdict/acceptance.ts';
import { RULE_SUMMARIES } from '../lint/ruleSummaries.ts';

/** Rules whose ids end in a kind of harm → what does that harm. */
const HARMFUL_EVENTS: Readonly<Record<string, string>> = {
  [SURVIVES_NEXT_CRASH]: 'the next crash',
  [FOLLOW_UP_FAULTS]: 'a further fault',
  [SURVIVES_RESTARTS]: 'an operation',
  [RUN_RULES.clientLibrary]: 'a client library',
};

/** By id, or else by rule. */
const SUMMARIES: Readonly<Record<string, string>> = {
  ...RULE_SUMMARIES,
  [notCheckedId('drain')]: 'a drain has no effect',
  [notCheckedId('failover')]: 'a planned failover has no effect',
  [notCheckedId('restore')]: 'a restore has no effect',
  [idOfFailedCheck('keeps-data')]: 'a fault loses earlier data',
  [idOfFailedCheck('takes-over')]: 'a failed master is not replaced',
  [idOfFailedCheck('writes-go-on')]: 'writes stop until a fault is repaired',
  [idOfFailedCheck('comes-back')]: 'the cluster does not recover',
  [RUN_RULES.badEnd]: 'a run ends in a bad state',
  [RUN_RULES.falseStatement]: 'a statement is false',
  [RUN_RULES.lossNotMeasured]: 'no client measures the lost writes',
  [RUN_RULES.noBaseline]: 'the change was not compared',
  [RUN_RULES.splitVote]: 'a split vote would break a threshold',
  [RUN_RULES.staysDegraded]: 'pods stay degraded',
  [RUN_RULES.testFails]: 'sentinelsim test fails',
  [RUN_RULES.testInconclusive]: 'sentinelsim test cannot measure a threshold',
  [RUN_RULES.timelineNotRun]: 'the timeline could not run',
  [RUN_RULES.unbounded]: 'a longer fault would break a threshold',
  [RUN_RULES.worseVariant]: 'a variant is worse',
  [RUN_RULES.wrongCommand]: 'a command is rejected as wrong',
};

function reasonOf(id: string): { readonly summary: string; readonly subject: string } {
  if (Object.hasOwn(SUMMARIES, id)) return { summary: SUMMARIES[id]!, subject: '' };
  const [rule = '', ...parts] = id.split('/');
  const event = HARMFUL_EVENTS[rule];
  const harm = HARM_TEXTS[parts.at(-1) as keyof typeof HARM_TEXTS];
  if (event !== undefined && harm !== undefined)
    return { summary: `${event} would ${harm}`, subject: parts.slice(0, -1).join('/') };
  return {
    summary: SUMMARIES[rule] ?? `${event ?? rule} fails`,
    subject: parts.filter((part) => part !== 'warning').join('/'),
  };
}

/** Ids that differ only in their subject share a phrase. */
export function reasonsOfIds(ids: readonly string[]): string[] {
  const groups = groupBy(ids.map(reasonOf), ({ summary }) => summary);
  return Object.entries(groups).map(([summary, reasons]) => {
    const subjects = uniq(reasons.map(({ subject }) => subject)).filter((subject) => subject !== '');
    return subjects.length === 0 ? summary : `${summary} (${subjects.join(', ')})`;
  });
}

/** Names the limits on memory and disk that a run has reached. */

import { uniqBy } from 'es-toolkit';
import { allowsDataLoss, isAllowed, notCheckedId } from '../domain/deployment/allowedRules.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import {
  resourceShortagesOf,
  type Shortage,
  shortagePosition,
} from '../domain/scenario/resourceShortages.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { placeSuffix } from '../domain/verdict/notChecked.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { isAllowedAt } from '../lint/readAllowed.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { formatBytes, pluralize, withoutFullStop } from '../util/text/format.ts';

/** What the timeline has caused, which no forecast covers. */
function observedTexts(
  { deployment }: Scenario,
  { clients, events }: RunDocument,
): [Shortage['effect'], string][] {
  const texts: [Shortage['effect'], string][] = [];
  const countOf = (kind: string) => clients.reduce((sum, { refused }) => sum + (refused[kind] ?? 0), 0);
  const failed = (kind: string) => `${pluralize(countOf(kind), 'write')} failed with ${kind}`;
  if (countOf('OOM') > 0) texts.push(['OOM', `${failed('OOM')}, because the master had reached maxmemory.`]);
  if (countOf('MISCONF') > 0)
    texts.push(['full-disk', `${failed('MISCONF')}, because the master could not write to its disk.`]);
  const killed = events.find(({ event }) => event === 'oom-killed')?.node;
  const limit = deployment.redis.find(({ name }) => name === killed)?.memoryLimit;
  if (limit !== undefined)
    texts.push([
      'kill',
      `${killed} was OOM-killed at its memory limit of ${formatBytes(limit.bytes)}${placeSuffix(limit.at)}.`,
    ]);
  return texts;
}

/** Undefined if the node has files, and none of their lines has the setting. */
function lineOf({ node, at }: Shortage): Position | undefined {
  if (typeof at !== 'string') return at;
  return node.lines === undefined ? node.at : node.lines.get(at);
}

export function shortageText(shortage: Shortage): string {
  const at = lineOf(shortage);
  return at === undefined ? shortage.message : `${withoutFullStop(shortage.message)}${placeSuffix(at)}.`;
}

const outcomeOf = ({ effect }: Shortage): BadOutcome => (effect === 'eviction' ? 'data-lost' : 'writes-stop');

function idOf(shortage: Shortage): string {
  const { rule, notChecked } = shortage;
  return notChecked ? notCheckedId(notChecked) : `${rule}/${outcomeOf(shortage)}`;
}

function isAccepted({ deployment }: Scenario, shortage: Shortage): boolean {
  const { rule } = shortage;
  if (isAllowed(deployment, rule) || isAllowed(deployment, idOf(shortage))) return true;
  return isAllowedAt(shortagePosition(shortage), rule, idOf(shortage));
}

/** Unlike `check`, this needs no files. */
export function shortageFailures({ scenario }: PreparedRun): KnownFailure[] {
  const shortages = resourceShortagesOf(scenario).filter(
    (each) =>
      each.certainty !== 'possible' &&
      !isAccepted(scenario, each) &&
      !(each.effect === 'eviction' && allowsDataLoss(scenario.deployment)),
  );
  const codeOf = ({ rule, notChecked }: Shortage) => (notChecked ? notCheckedId(notChecked) : rule);
  return uniqBy(shortages, idOf).map((each) => ({
    source: each.notChecked ? 'input' : 'check',
    code: codeOf(each),
    text: shortageText(each),
    fix: each.fix,
    at: shortagePosition(each),
    allow: idOf(each),
    ...(!each.notChecked && { outcome: outcomeOf(each) }),
  }));
}

export interface ExhaustedResource {
  readonly effect: Shortage['effect'];
  /** One sentence. */
  readonly text: string;
  /** Set if `check` reports it too. */
  readonly finding?: { readonly rule: string; readonly at: Position | undefined };
}

/** One for each effect. */
export function exhaustedResourcesOf(scenario: Scenario, document: RunDocument): ExhaustedResource[] {
  const forecast = resourceShortagesOf(scenario)
    .filter((each) => ['certain', 'undecided'].includes(each.certainty) && !isAccepted(scenario, each))
    .map((each) => ({
      effect: each.effect,
      text: shortageText(each),
      finding: { rule: each.rule, at: lineOf(each) },
    }));
  const observed = observedTexts(scenario, document).map(([effect, text]) => ({ effect, text }));
  return uniqBy<ExhaustedResource, unknown>([...forecast, ...observed], ({ effect }) => effect);
}

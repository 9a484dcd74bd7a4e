/** Names the limits on memory and disk that a run has reached. */

import { uniqBy } from 'es-toolkit';
import { allowsDataLoss, allowsNotChecked, notCheckedId } from '../domain/deployment/allowedRules.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import {
  resourceShortagesOf,
  type Shortage,
  shortagePosition,
} from '../domain/scenario/resourceShortages.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { placeSuffix } from '../domain/verdict/notChecked.ts';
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

function isAllowed({ deployment }: Scenario, shortage: Shortage): boolean {
  const { rule, notChecked } = shortage;
  if (deployment.allow?.includes(rule) || (notChecked && allowsNotChecked(deployment, notChecked)))
    return true;
  return isAllowedAt(shortagePosition(shortage), rule, notChecked && notCheckedId(notChecked));
}

/** Unlike `check`, this needs no files. */
export function shortageFailures({ scenario }: PreparedRun): KnownFailure[] {
  const shortages = resourceShortagesOf(scenario).filter(
    (each) =>
      each.certainty !== 'possible' &&
      !isAllowed(scenario, each) &&
      !(each.effect === 'eviction' && allowsDataLoss(scenario.deployment)),
  );
  const codeOf = ({ rule, notChecked }: Shortage) => (notChecked ? notCheckedId(notChecked) : rule);
  return uniqBy(shortages, codeOf).map((each) => ({
    source: each.notChecked ? 'input' : 'check',
    code: codeOf(each),
    text: shortageText(each),
    fix: each.fix,
    at: shortagePosition(each),
    allow: codeOf(each),
    ...(!each.notChecked && { outcome: each.effect === 'eviction' ? 'data-lost' : 'writes-stop' }),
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
    .filter((each) => ['certain', 'undecided'].includes(each.certainty) && !isAllowed(scenario, each))
    .map((each) => ({
      effect: each.effect,
      text: shortageText(each),
      finding: { rule: each.rule, at: lineOf(each) },
    }));
  const observed = observedTexts(scenario, document).map(([effect, text]) => ({ effect, text }));
  return uniqBy<ExhaustedResource, unknown>([...forecast, ...observed], ({ effect }) => effect);
}

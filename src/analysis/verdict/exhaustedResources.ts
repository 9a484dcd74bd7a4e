/** Names the limits on memory and disk that a run has reached. */
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import {
  resourceShortagesOf,
  type Shortage,
  shortagePosition,
} from '../../domain/scenario/resourceShortages.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { placeSuffix } from '../../domain/verdict/notChecked.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { formatBytes, pluralize } from '../../util/text/format.ts';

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

export function shortageText(shortage: Shortage): string {
  return `${shortage.message.slice(0, -1)}${placeSuffix(shortagePosition(shortage))}.`;
}

/** One sentence for each effect. */
export function exhaustedResourceTexts(scenario: Scenario, document: RunDocument): string[] {
  const forecast = resourceShortagesOf(scenario)
    .filter(({ certainty, rule }) => certainty === 'certain' && !scenario.deployment.allow?.includes(rule))
    .map((each) => [each.effect, shortageText(each)] as const);
  return firstOfEach([...forecast, ...observedTexts(scenario, document)], ([effect]) => effect).map(
    ([, text]) => text,
  );
}

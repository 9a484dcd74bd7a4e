/**
 * Drills: faults of a study that are defined by a scenario file. The file's timeline runs on every variant.
 */

import { APP_CLIENT_NAME } from '../../../experiment/faults/studyInjections.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import { loadSchedule } from '../../../load/loadScenario.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import type { Variant } from './studyDefinition.ts';

/** A fault defined by a scenario file. The timeline is loaded later, once the variants are known. */
export interface ScenarioFault extends Pick<YearlyFault, 'name' | 'about' | 'perYear' | 'source' | 'basis'> {
  readonly scenario: string;
  readonly scenarioAt: Position;
}

type Aliases = ReadonlyMap<string, string>;

/**
 * The node aliases that resolve to the same node in every variant, because all variants share one timeline.
 */
function commonAliases(variants: readonly Variant[]): Aliases {
  const [first, ...others] = variants.map(({ scenario }) => scenario.deployment.aliases);
  return new Map([...first!].filter(([alias, node]) => others.every((each) => each.get(alias) === node)));
}

function loadForVariant({ name, scenario }: Variant, file: string, aliases: Aliases) {
  const problems: Problems = [];
  const deployment = { ...scenario.deployment, aliases };
  return { name, problems, course: loadSchedule(file, { deployment, clients: [APP_CLIENT_NAME], problems }) };
}

/** Loads a drill as a fault. Every node that the file names must exist in every variant. */
export function loadDrill(
  { scenario, scenarioAt, ...drill }: ScenarioFault,
  variants: readonly Variant[],
  problems: Problems,
): YearlyFault {
  const aliases = commonAliases(variants);
  const loaded = variants.map((variant) => loadForVariant(variant, scenario, aliases));
  const { timeline, durationUs } = loaded[0]!.course;
  const invalid = loaded.filter((each) => each.problems.length > 0);
  const isInvalidForAll = invalid.length === loaded.length;
  for (const each of invalid[0]?.problems ?? [])
    problems.push(isInvalidForAll ? each : { ...each, message: `${invalid[0]!.name}: ${each.message}` });
  if (invalid.length === 0 && timeline.length === 0)
    addError(problems, scenarioAt, 'the scenario has no timeline actions', {
      shown: scenario,
      expected: 'a scenario file with a timeline',
    });
  if (timeline.some(({ after }) => after !== undefined))
    addError(problems, scenarioAt, 'the timeline of a yearly fault cannot wait for an event', {
      shown: scenario,
      hint: 'replace after by a time in at',
    });
  const forMs = durationUs / 1000;
  const length = { kind: 'uniform', fromMs: forMs, toMs: forMs } as const;
  return { ...drill, mishap: 'drill', per: 'cluster', length, timeline };
}

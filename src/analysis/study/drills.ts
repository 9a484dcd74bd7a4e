/** Drills: scenario files among the faults of a year, whose timelines are played on every variant. */

import { APPLICATION } from '../../experiment/faults/injections.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import { loadCourse } from '../../input/load/load.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { Variant } from './study.ts';

/** A fault that stands in a scenario file; what happens in it is read once the variants are known. */
export interface Drill extends Pick<Fault, 'name' | 'about' | 'perYear' | 'source' | 'basis'> {
  readonly scenario: string;
  readonly scenarioAt: Position;
}

type Aliases = ReadonlyMap<string, string>;

/** Other names of nodes that mean the same in every variant: all play one timeline. */
function commonAliases(variants: readonly Variant[]): Aliases {
  const [first, ...others] = variants.map(({ scenario }) => scenario.deployment.aliases);
  return new Map([...first!].filter(([alias, node]) => others.every((each) => each.get(alias) === node)));
}

function readOn({ name, scenario }: Variant, file: string, aliases: Aliases) {
  const problems: Problems = [];
  const deployment = { ...scenario.deployment, aliases };
  return { name, problems, course: loadCourse(file, { deployment, clients: [APPLICATION], problems }) };
}

/** The fault that a drill is; whatever its file names must be there in every variant. */
export function faultOf(
  { scenario, scenarioAt, ...drill }: Drill,
  variants: readonly Variant[],
  problems: Problems,
): Fault {
  const aliases = commonAliases(variants);
  const readings = variants.map((variant) => readOn(variant, scenario, aliases));
  const { timeline, durationUs } = readings[0]!.course;
  const failing = readings.filter((each) => each.problems.length > 0);
  const isEverywhere = failing.length === readings.length;
  for (const each of failing[0]?.problems ?? [])
    problems.push(isEverywhere ? each : { ...each, message: `${failing[0]!.name}: ${each.message}` });
  if (failing.length === 0 && timeline.length === 0)
    addError(problems, scenarioAt, 'nothing happens in this scenario', {
      found: scenario,
      expected: 'a scenario file with a timeline',
    });
  const forMs = durationUs / 1000;
  const length = { kind: 'uniform', fromMs: forMs, toMs: forMs } as const;
  return { ...drill, mishap: 'drill', per: 'cluster', length, timeline };
}

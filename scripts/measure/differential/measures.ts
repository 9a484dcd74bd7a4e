/** Compares the measures of one real run with those of many simulated runs. */
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { prepare } from '../../../src/library/load.ts';
import { simulate } from '../../../src/library/simulation.ts';
import { recordRun } from '../../record/recordRun.ts';
import type { Disagreement, InputGenerator } from './generator.ts';

export type Measures = Readonly<Record<string, number | string | boolean | null>>;
/** How far a real figure may lie outside the simulated range. Without one, a simulated run must have the value. */
type Margin = (real: number) => number;

const SEEDS = 100;

function compareMeasure(
  kind: string,
  simulated: readonly Measures[],
  real: Measures,
  marginOf: Margin | undefined,
): Disagreement[] {
  const values = [...new Set(simulated.map((each) => each[kind]))];
  const [value, margin] = [real[kind], marginOf?.(Number(real[kind]))];
  const numbers = values.filter((each) => typeof each === 'number');
  const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
  const isRange = margin !== undefined && numbers.length > 0;
  const agrees =
    isRange && typeof value === 'number'
      ? value >= min - margin && value <= max + margin
      : values.includes(value);
  const expected = isRange ? `${min} to ${max}` : values.map(String).join(' or ');
  return agrees ? [] : [{ kind, text: `real ${value}, simulated ${expected}` }];
}

/** A generator whose input is a scenario. */
export function scenarioGenerator(
  draw: InputGenerator<object>['draw'],
  measuresOf: (run: RunDocument, deployment: Deployment) => Measures,
  margins: Readonly<Record<string, Margin>>,
): InputGenerator<object, readonly Measures[], { measures: Measures; run: RunDocument }> {
  return {
    draw,
    scenarioOf: (input) => input,
    async predict(file) {
      const prepared = prepare(file);
      return Array.from({ length: SEEDS }, (_, index) =>
        measuresOf(simulate(prepared, index + 1).document, prepared.scenario.deployment),
      );
    },
    async observe(file, _, setup) {
      const { scenario } = prepare(file);
      const run = await recordRun({ ...setup, scenario }, 1, setup.slot);
      return { measures: measuresOf(run, scenario.deployment), run };
    },
    compare: (simulated, { measures }) =>
      Object.keys(measures).flatMap((kind) => compareMeasure(kind, simulated, measures, margins[kind])),
  };
}

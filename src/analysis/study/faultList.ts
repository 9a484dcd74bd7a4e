/** Faults as a study file or `--faults` has them: a preset, other rates and lengths, and faults of one's own. */
import { dirname } from 'node:path';
import * as z from 'zod';
import { duration, durationRange } from '../../domain/scenario/shapes.ts';
import type { Length } from '../../experiment/faults/lengths.ts';
import {
  DEFAULT_PRESET,
  type Fault,
  PER_WORDS,
  PRESETS,
  STUDY_FAULT_KINDS,
} from '../../experiment/faults/yearlyRates.ts';
import { lazy } from '../../util/memoize.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { pathFrom, pathKind } from '../../util/parsing/source.ts';
import { check } from '../../util/parsing/validate.ts';
import { child, entriesOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { parseDuration, parseDurationRange } from '../../util/text/durations.ts';
import type { Drill } from './drills.ts';

const rate = lazy(() => z.number({ error: 'a number of times a year is expected' }).min(0).max(1_000_000));

const length = lazy(() =>
  z
    .union(
      [
        durationRange,
        z.strictObject({ median: duration, sigma: z.number().min(0).max(5) }),
        z.strictObject({ least: duration, slope: z.number().min(0.5).max(10), most: duration }),
      ],
      { error: 'a duration, a range, { median, sigma } or { least, slope, most } is expected' },
    )
    .meta({ id: 'length', description: 'how long it lasts: 5s, 1s..3s, { median: 3m, sigma: 0.7 }' }),
);

const changedFault = lazy(() => z.strictObject({ perYear: rate().optional(), length: length().optional() }));
const ownFault = lazy(() =>
  z.strictObject({
    about: z.string().optional(),
    does: z.enum(STUDY_FAULT_KINDS),
    per: z.enum(PER_WORDS).optional(),
    perYear: rate(),
    length: length(),
  }),
);

const drill = lazy(() =>
  z
    .strictObject({
      about: z.string().optional(),
      scenario: z.string({ error: 'the path of a scenario file is expected' }).min(1),
      perYear: rate(),
    })
    .meta({ description: 'the timeline of a scenario file, played on every variant' }),
);

/** The value of `faults:`, and the whole of a file for `--faults`. */
export const faultsSchema = lazy(() => {
  const presets = z.enum(Object.keys(PRESETS) as [string, ...string[]]);
  return z
    .union([presets, z.record(z.string(), z.union([presets, rate(), changedFault(), ownFault(), drill()]))], {
      error: `a preset (${Object.keys(PRESETS).join(', ')}) or a mapping is expected`,
    })
    .meta({ description: 'what happens to the cluster, and how often a year' });
});

type WrittenLength = z.infer<ReturnType<typeof length>>;
type OwnFault = z.infer<ReturnType<typeof ownFault>>;
type WrittenDrill = z.infer<ReturnType<typeof drill>>;
type ChangedFault = number | z.infer<ReturnType<typeof changedFault>>;

const ms = (text: string) => parseDuration(text)! / 1000;

function lengthOf(written: WrittenLength): Length {
  if (typeof written === 'string') {
    const { min, max } = parseDurationRange(written)!;
    return { kind: 'uniform', fromMs: min / 1000, toMs: max / 1000 };
  }
  if ('median' in written) return { kind: 'lognormal', medianMs: ms(written.median), sigma: written.sigma };
  return { kind: 'pareto', leastMs: ms(written.least), slope: written.slope, mostMs: ms(written.most) };
}

const YOURS = { source: 'yours', basis: 'yours' } as const;

function ownOf(name: string, written: OwnFault): Fault {
  const { about = name, does, per = 'master', perYear } = written;
  return { name, about, mishap: does, per, perYear, length: lengthOf(written.length), ...YOURS };
}

function drillOf(name: string, written: WrittenDrill, node: YamlNode, problems: Problems): Drill {
  const { about = name, perYear } = written;
  const scenario = pathFrom(dirname(node.at.file), written.scenario);
  const scenarioAt = child(node, 'scenario')!.at;
  if (pathKind(scenario) !== 'file')
    addError(problems, scenarioAt, 'cannot read the scenario: there is no such file', {
      found: scenario,
      expected: 'a scenario file, relative to this file',
    });
  return { name, about, scenario, scenarioAt, perYear, ...YOURS };
}

/** A known fault with another rate or length. */
function changedOf(known: Fault, written: ChangedFault): Fault {
  if (typeof written === 'number') return { ...known, perYear: written, ...YOURS };
  const { perYear = known.perYear, length: own } = written;
  return { ...known, perYear, length: own === undefined ? known.length : lengthOf(own), ...YOURS };
}

function reportUnknown(name: string, at: Position, known: readonly Fault[], problems: Problems): void {
  const names = known.map((fault) => fault.name);
  addError(problems, at, `there is no fault ${name} to change`, {
    found: name,
    expected: `one of ${names.join(', ')}; or one of your own, with does, perYear and length, or with scenario and perYear`,
    hint: suggestion(name, names),
  });
}

/** The faults of a preset with the changes of the file; those that never happen are left out. */
export function readFaults(node: YamlNode, problems: Problems): readonly (Fault | Drill)[] {
  const written = check(faultsSchema(), node, problems);
  if (written === null) return [];
  if (typeof written === 'string') return PRESETS[written]!;
  const preset = child(node, 'preset');
  const known = PRESETS[preset === undefined ? DEFAULT_PRESET : String(toPlain(preset))] ?? [];
  const faults = new Map<string, Fault | Drill>(known.map((fault) => [fault.name, fault]));
  for (const [name, { keyAt, value: own }] of entriesOf(node)) {
    if (name === 'preset') continue;
    const value = written[name] as ChangedFault | OwnFault | WrittenDrill;
    const before = known.find((fault) => fault.name === name);
    if (typeof value === 'object' && 'scenario' in value)
      faults.set(name, drillOf(name, value, own, problems));
    else if (typeof value === 'object' && 'does' in value) faults.set(name, ownOf(name, value));
    else if (before === undefined) reportUnknown(name, keyAt, known, problems);
    else faults.set(name, changedOf(before, value));
  }
  return [...faults.values()].filter(({ perYear }) => perYear > 0);
}

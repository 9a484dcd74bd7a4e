/**
 * Reads the faults of a study file or of `--faults`: a preset, overridden rates and durations, and custom
 * faults.
 */

import { dirname } from 'node:path';
import * as z from 'zod';
import { FAULT_BY_WORD } from '../../../domain/scenario/faultTable.ts';
import { durationRangeSchema, durationSchema } from '../../../domain/scenario/valueSchemas.ts';
import type { DurationDistribution } from '../../../experiment/faults/durationDistributions.ts';
import { DEFAULT_POD_PRESET, podPresetOf } from '../../../experiment/faults/podRates.ts';
import {
  DEFAULT_PRESET,
  PRESETS,
  RATE_SCOPES,
  STUDY_FAULT_KINDS,
  type YearlyFault,
} from '../../../experiment/faults/yearlyRates.ts';
import { lazy } from '../../../util/memoize.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { targetFrom } from '../../../util/parsing/examples.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { pathKind } from '../../../util/parsing/readFiles.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { validateYaml } from '../../../util/parsing/validateYaml.ts';
import { child, entriesOf, toPlain, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { parseDuration, parseDurationRange } from '../../../util/text/durations.ts';
import type { ScenarioFault } from './drills.ts';

const rate = lazy(() => z.number({ error: 'expected a number of times per year' }).min(0).max(1_000_000));

const length = lazy(() =>
  z
    .union(
      [
        durationRangeSchema,
        z.strictObject({ median: durationSchema, sigma: z.number().min(0).max(5) }),
        z.strictObject({ least: durationSchema, slope: z.number().min(0.5).max(10), most: durationSchema }),
      ],
      { error: 'expected a duration, a range, { median, sigma } or { least, slope, most }' },
    )
    .meta({ id: 'length', description: 'the duration of the fault: 5s, 1s..3s, { median: 3m, sigma: 0.7 }' }),
);

const faultOverride = lazy(() => z.strictObject({ perYear: rate().optional(), length: length().optional() }));
const customFault = lazy(() =>
  z.strictObject({
    about: z.string().optional(),
    does: z.enum([...new Set([...STUDY_FAULT_KINDS, ...FAULT_BY_WORD.keys()])]),
    per: z.enum([...RATE_SCOPES, 'host']).optional(),
    perYear: rate(),
    length: length(),
  }),
);

const drill = lazy(() =>
  z
    .strictObject({
      about: z.string().optional(),
      scenario: z.string({ error: 'expected the path of a scenario file' }).min(1),
      perYear: rate(),
    })
    .meta({ description: 'the timeline of a scenario file, run on every variant' }),
);

/** Schema of the `faults:` key of a study file, and of a whole `--faults` file. */
export const faultsSchema = lazy(() => {
  const presets = z.enum(Object.keys(PRESETS) as [string, ...string[]]);
  return z
    .union(
      [presets, z.record(z.string(), z.union([presets, rate(), faultOverride(), customFault(), drill()]))],
      {
        error: `expected a preset (${Object.keys(PRESETS).join(', ')}) or a mapping`,
      },
    )
    .meta({ description: 'the faults and their yearly rates' });
});

type DurationInput = z.infer<ReturnType<typeof length>>;
type CustomFaultInput = z.infer<ReturnType<typeof customFault>>;
type DrillInput = z.infer<ReturnType<typeof drill>>;
type FaultOverride = number | z.infer<ReturnType<typeof faultOverride>>;

const parseMs = (text: string) => parseDuration(text)! / 1000;

function toDistribution(input: DurationInput): DurationDistribution {
  if (typeof input === 'string') {
    const { min, max } = parseDurationRange(input)!;
    return { kind: 'uniform', fromMs: min / 1000, toMs: max / 1000 };
  }
  if ('median' in input) return { kind: 'lognormal', medianMs: parseMs(input.median), sigma: input.sigma };
  return { kind: 'pareto', leastMs: parseMs(input.least), slope: input.slope, mostMs: parseMs(input.most) };
}

const USER_DEFINED = { source: 'yours', basis: 'yours' } as const;

function toCustomFault(name: string, input: CustomFaultInput): YearlyFault {
  const { about = name, does, per = 'master', perYear } = input;
  return {
    name,
    about,
    mishap: STUDY_FAULT_KINDS.find((kind) => kind === does) ?? FAULT_BY_WORD.get(does)!.does,
    per: per === 'host' ? 'machine' : per,
    perYear,
    length: toDistribution(input.length),
    ...USER_DEFINED,
  };
}

function toDrill(name: string, input: DrillInput, node: YamlNode, problems: Problems): ScenarioFault {
  const { about = name, perYear } = input;
  const scenario = targetFrom(dirname(node.at.file), input.scenario, node.at);
  const scenarioAt = child(node, 'scenario')!.at;
  if (pathKind(scenario) !== 'file')
    addError(problems, scenarioAt, 'cannot read the scenario: No such file or directory', {
      shown: scenario,
      expected: 'a scenario file, relative to this file',
    });
  return { name, about, scenario, scenarioAt, perYear, ...USER_DEFINED };
}

/** The presets have these only as steps of a rolling restart. */
const OPERATOR_FAULTS: Readonly<Record<string, Pick<CustomFaultInput, 'per' | 'length'>>> = {
  shutdown: { per: 'server', length: '30s' },
  failover: { per: 'master', length: '0s' },
};

/** The faults that a word of the fault table stands for. */
function faultsMeantBy(word: string, presetFaults: readonly YearlyFault[]): YearlyFault[] {
  const meant = FAULT_BY_WORD.get(word);
  if (meant === undefined) return [];
  const { name, rates, does } = meant;
  const operatorFault = OPERATOR_FAULTS[name];
  return operatorFault === undefined
    ? rates.flatMap((each) => presetFaults.filter((fault) => fault.name === each))
    : [toCustomFault(name, { ...operatorFault, does, perYear: 1 })];
}

/** Several faults share the rate, in the proportions of the preset. */
function withSharedOverride(faults: readonly YearlyFault[], input: FaultOverride): YearlyFault[] {
  const total = faults.reduce((sum, { perYear }) => sum + perYear, 0);
  const { perYear = total, length: newLength } = typeof input === 'number' ? { perYear: input } : input;
  return faults.map((fault) => ({
    ...fault,
    perYear: faults.length === 1 ? perYear : (perYear * fault.perYear) / total,
    length: newLength === undefined ? fault.length : toDistribution(newLength),
    ...USER_DEFINED,
  }));
}

function reportUnknownFault(
  name: string,
  at: Position,
  presetFaults: readonly YearlyFault[],
  problems: Problems,
): void {
  const names = presetFaults.map((fault) => fault.label ?? fault.name);
  addError(problems, at, `unknown fault ${name}`, {
    shown: name,
    expected: `one of ${names.join(', ')}; a custom fault needs does, perYear and length, or scenario and perYear`,
    hint: typoSuggestion(name, [...names, ...FAULT_BY_WORD.keys()]),
  });
}

/** The faults of a preset with the file's overrides and additions. Faults with a rate of 0 are dropped. */
function overriddenFaults(
  node: YamlNode,
  input: Readonly<Record<string, unknown>>,
  hasPods: boolean,
  problems: Problems,
): StudyFaults {
  const preset = child(node, 'preset');
  const defaultName = hasPods ? DEFAULT_POD_PRESET : DEFAULT_PRESET;
  const plain = PRESETS[preset === undefined ? defaultName : String(toPlain(preset))] ?? [];
  const presetFaults = hasPods ? podPresetOf(plain) : plain;
  const faults = new Map<string, YearlyFault | ScenarioFault>(
    presetFaults.map((fault) => [fault.name, fault]),
  );
  for (const [name, { keyAt, value: valueNode }] of entriesOf(node)) {
    if (name === 'preset') continue;
    const value = input[name] as FaultOverride | CustomFaultInput | DrillInput;
    const labelled = [...plain, ...podPresetOf(plain)].find(({ label }) => label === name);
    const named = presetFaults.filter((fault) => fault.name === (labelled?.name ?? name));
    const meant = named.length > 0 ? named : faultsMeantBy(name, presetFaults);
    if (typeof value === 'object' && 'scenario' in value)
      faults.set(name, toDrill(name, value, valueNode, problems));
    else if (typeof value === 'object' && 'does' in value) faults.set(name, toCustomFault(name, value));
    else if (meant.length === 0) reportUnknownFault(name, keyAt, presetFaults, problems);
    else for (const fault of withSharedOverride(meant, value)) faults.set(fault.name, fault);
  }
  const remaining = [...faults.values()].filter(({ perYear }) => perYear > 0);
  // A custom fault may be named like the label of a preset fault, which then shows its own name.
  return remaining.map((fault) =>
    'label' in fault && faults.has(fault.label) ? { ...fault, label: fault.name } : fault,
  );
}

type StudyFaults = readonly (YearlyFault | ScenarioFault)[];

export interface RequestedFaults {
  readonly faults: StudyFaults;
  /** What a file with overrides means if all deployments are pods, which have further faults. */
  readonly podFaults?: StudyFaults;
}

/** The deployments are loaded later, so a file with overrides is read both for pods and without them. */
export function readFaults(node: YamlNode, problems: Problems): RequestedFaults {
  const input = validateYaml(faultsSchema(), node, problems);
  if (input === null) return { faults: [] };
  if (typeof input === 'string') return { faults: PRESETS[input]! };
  const [withoutPods, withPods]: [Problems, Problems] = [[], []];
  const faults = overriddenFaults(node, input, false, withoutPods);
  const podFaults = overriddenFaults(node, input, true, withPods);
  const namesPodFault = withPods.length < withoutPods.length;
  problems.push(...(namesPodFault ? withPods : withoutPods));
  return { faults: namesPodFault ? podFaults : faults, podFaults };
}

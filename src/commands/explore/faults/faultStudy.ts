/** A study that judges its variants by named faults, or by the single faults of `test`, instead of a year. */

import { cartesianProduct } from 'es-toolkit';
import { isRestartRequirement } from '../../../domain/scenario/operations.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { serializeCluster } from '../../../experiment/pool/serializeCluster.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import {
  assertNotYearly,
  isYearlyThreshold,
  projectThresholdsOf,
} from '../../../experiment/requirements/requirements.ts';
import { memoize } from '../../../util/memoize.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { addError, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { asksAboutCurrent, withNumberedPasswords, withSuggestions } from '../shared/completeRequest.ts';
import type { DeploymentSource } from '../shared/configuration.ts';
import { type Configuration, prepareConfiguration, withClientSetting } from '../shared/configuration.ts';
import {
  CLIENT,
  isCountSetting,
  type RequestedSetting,
  settingOf,
  standardName,
} from '../shared/dimensions.ts';
import { deploymentNames } from '../shared/planVariants.ts';
import { studyClientOf } from '../shared/studyClient.ts';
import type { FaultStudy, FaultStudyExtent } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import { needsTest } from '../shared/studyRequirements.ts';
import { assertStudySize } from '../shared/studySize.ts';
import {
  isRange,
  parseFaultRanges,
  parseRange,
  textWithValue,
  type ValueRange,
} from '../shared/valueRange.ts';

export const isFaultStudy = (
  { dimensions, require, faults }: StudyRequest,
  fault: readonly string[],
): boolean =>
  fault.length > 0 ||
  dimensions.flat().some(isRange) ||
  (faults === null &&
    require.some((text) => needsTest(text) || isRestartRequirement(text)) &&
    !require.some(isYearlyThreshold));

export function withValue(configuration: Configuration, range: ValueRange, value: number): Configuration {
  const setting = { ...range.setting, value: textWithValue(range, value) };
  if (range.isOfFault) return { ...configuration, chosenFault: [range.setting.value, setting.value] };
  return { ...configuration, settings: [...configuration.settings, setting] };
}

function rangeOf({ dimensions, require }: StudyRequest, fault: readonly string[]): ValueRange | null {
  const problems: Problems = [];
  const ofFaults = fault.flatMap((text) => parseFaultRanges(text, problems));
  const [setting, second] = [...ofFaults.map((each) => each.setting), ...dimensions.flat().filter(isRange)];
  const extra = second ?? dimensions.flat().find((each) => each !== setting && each.name === setting?.name);
  if (extra !== undefined)
    addError(problems, extra.valueAt, 'a study takes one range, and no other value of that setting', {
      found: extra.value,
      hint: 'give other settings a list of values, such as quorum=2,3; the range is searched for each',
    });
  assertNotYearly(require);
  const range = ofFaults[0] ?? (setting === undefined ? null : parseRange(setting, problems));
  throwIfErrors(problems);
  return range;
}

/** The text of a count names what it counts. */
const headOf = ({ name }: RequestedSetting): string => (isCountSetting(name) ? '' : standardName(name));

const titleOf = (setting: RequestedSetting): string =>
  `${headOf(setting)} ${settingOf(setting).text}`.trimStart();

/** Marks the configuration that equals the files, or adds it if the faults and thresholds apply to it. */
function withCurrent(
  all: readonly Configuration[],
  current: Configuration,
  fault: readonly string[],
): Configuration[] {
  const clusterOf = (each: Configuration) => serializeCluster(prepareConfiguration(each, fault).scenario);
  const cluster = unlessInputError(() => clusterOf(current));
  const marked = all.map((each) => ({
    ...each,
    isCurrent: clusterOf(each) === cluster && each.source === current.source,
  }));
  return cluster === null || marked.some(({ isCurrent }) => isCurrent) ? marked : [current, ...marked];
}

/** Thresholds that all name the same fault ask what `--fault` asks. Without a fault, those of the project apply too. */
function faultAndThresholdsOf(
  { sources, require }: StudyRequest,
  fault: readonly string[],
): Pick<FaultStudy, 'fault' | 'require'> {
  if (fault.length > 0) return { fault, require };
  const targets = sources.map((source) =>
    unlessInputError(() => prepareConfiguration({ source, settings: [] }, [])),
  );
  if (targets.some((each) => each === null || hasTimeline(each))) return { fault, require };
  const named = require.flatMap((text) => parseRequirement(text)?.when ?? []);
  if (named.length === require.length && new Set(named.map(({ faults }) => String(faults))).size === 1)
    return { fault: named[0]!.faults, require: named.map(({ condition }) => condition) };
  const stated = projectThresholdsOf(targets.at(-1)!).filter((text) => !isYearlyThreshold(text));
  return { fault, require: [...new Set([...stated, ...require])] };
}

/** @throws InputError if a setting, a range or a fault is invalid. */
export function planFaultStudy(original: StudyRequest, extent: FaultStudyExtent): FaultStudy {
  const { fault, require } = faultAndThresholdsOf(original, extent.fault);
  const numbered = withNumberedPasswords(original);
  const range = rangeOf(numbered, fault);
  const request = range === null ? withSuggestions(numbered).request : numbered;
  const { sources, dimensions, namedVariants, question } = request;
  assertStudySize(request, { runs: extent.runs ?? 1, timeMs: extent.timeMs });
  const clientOf = memoize((source: DeploymentSource): StudyRequest['application'] => {
    const target = unlessInputError(() => prepareConfiguration({ source, settings: [] }, []));
    return target === null ? request.application : studyClientOf(target.scenario, request);
  });
  const configurationOf = (
    name: string,
    source: DeploymentSource,
    settings: readonly RequestedSetting[],
  ) => ({
    name,
    source,
    settings: withClientSetting(settings, clientOf(source)?.text),
    isCurrent: false,
  });
  const labels = deploymentNames(sources);
  const lists = dimensions.filter((values) => !values.some(isRange));
  // A bare name in a list must not be taken for the project's client, which has options.
  const [, ownLibrary] = /^([^@{]+)[^{]*\{/.exec(clientOf(sources[0]!)?.text ?? '') ?? [];
  const remarkOn = ({ name, value }: RequestedSetting): string =>
    name === CLIENT && value === ownLibrary ? ' (default options)' : '';
  const fullTitleOf = (setting: RequestedSetting): string => titleOf(setting) + remarkOn(setting);
  const variedOf = (settings: readonly RequestedSetting[]): Configuration['varied'] =>
    settings
      .filter((_, index) => lists[index]!.length > 1)
      .map((each) => ({
        title: fullTitleOf(each),
        name: headOf(each),
        text: settingOf(each).text + remarkOn(each),
      }));
  const grid = sources.flatMap((source, index) =>
    cartesianProduct(...lists).map((settings) => ({
      ...configurationOf(
        [labels[index] ?? [], ...settings.map(fullTitleOf)].flat().join(', '),
        source,
        settings,
      ),
      ...(sources.length === 1 && { varied: variedOf(settings) }),
    })),
  );
  const all = [
    ...(lists.length > 0 || namedVariants.length === 0 ? grid : []),
    ...namedVariants.map(({ name, source, settings }) =>
      configurationOf(name, source ?? sources[0]!, settings),
    ),
  ];
  const study = { ...extent, fault, question, require, range, isComparison: sources.length > 1 };
  if (range !== null) {
    for (const each of all)
      for (const value of [range.min, range.max]) prepareConfiguration(withValue(each, range, value), fault);
    return { ...study, configurations: all };
  }
  const current = { ...configurationOf('current', sources[0]!, []), isCurrent: true };
  const configurations = withCurrent(all, current, fault);
  return { ...study, configurations, isAboutCurrent: asksAboutCurrent(original) };
}

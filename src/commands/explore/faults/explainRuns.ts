/** The Cause and the Fix of a variant's run, which are those that `run` gives. */

import { causeAndFixOfRun } from '../../../cli/runScreen/adviceRows.ts';
import { causeText } from '../../../diagnosis/causeText.ts';
import { diagnoseRun, type RunDiagnosis } from '../../../diagnosis/diagnoseRun.ts';
import type { Reload } from '../../../diagnosis/fixes/fix.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { fitsOneRun, withThresholds } from '../../../experiment/requirements/runThresholds.ts';
import { simulate } from '../../../simulation/run/simulate.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { type Configuration, prepareConfiguration } from '../shared/configuration.ts';
import type { ExplainedRun } from '../shared/faultAnswer.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';

/** A configuration that has a timeline. */
interface LoadedConfiguration {
  readonly configuration: Configuration;
  readonly prepared: PreparedRun;
}

function diagnosisOf(
  { configuration, prepared }: LoadedConfiguration,
  study: FaultStudy,
  seed: number,
): RunDiagnosis {
  const asInRun = (each: PreparedRun): PreparedRun =>
    withThresholds(each, study.require.filter(fitsOneRun)).prepared;
  const at = fileStart('--change');
  const reload: Reload = (changes) => {
    const settings = [
      ...configuration.settings,
      ...changes.map((each) => ({ ...each, nameAt: at, valueAt: at })),
    ];
    return asInRun(prepareConfiguration({ ...configuration, settings }, study.fault));
  };
  const run = asInRun(prepared);
  return diagnoseRun(run, simulate(run, seed), reload);
}

export function causeOfSeed(
  loaded: LoadedConfiguration,
  study: FaultStudy,
  seed: number,
): string | undefined {
  return causeText(diagnosisOf(loaded, study, seed).cause());
}

export function causeAndFixOfSeed(
  loaded: LoadedConfiguration,
  study: FaultStudy,
  seed: number,
): Pick<ExplainedRun, 'cause' | 'fix'> {
  const { cause, fixes } = causeAndFixOfRun(diagnosisOf(loaded, study, seed).advice(), false);
  return { cause, fix: fixes?.[0] };
}

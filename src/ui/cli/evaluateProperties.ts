/**
 * Connects the protocol properties in `properties/` to the search of `sentinelsim test`, whose layer may not
 * import them.
 */
import { catalogue } from '../../../properties/catalogue.ts';
import { evaluateExperiment } from '../../../properties/checkRun.ts';
import type { PropertyEvaluator, SearchPlan } from '../../analysis/search/searchPlan.ts';
import { createSearchTaskHandler } from '../../analysis/search/searchTasks.ts';
import { Experiment } from '../../experiment/runner/experiment.ts';

/** Evaluates the named protocol properties on one run. */
export const evaluateProperties: PropertyEvaluator = (prepared, seed, names) => {
  const properties = names.map((name) => catalogue.find((property) => property.name === name)!);
  const experiment = new Experiment(prepared, seed);
  const { judgements, simulatedMs } = evaluateExperiment(experiment, properties);
  return {
    verdicts: judgements.map(({ verdict }) => verdict),
    simulatedMs,
    document: experiment.simulation.said,
  };
};

/** Creates the worker task of `sentinelsim test`, with the protocol properties available. */
export const createSearchTask = (plan: SearchPlan) => createSearchTaskHandler(plan, evaluateProperties);

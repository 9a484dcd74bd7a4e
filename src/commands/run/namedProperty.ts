/** Checks the protocol property that a saved counterexample names. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';

/** Adds the property's verdict to the expectations. Null unless the scenario names a built-in protocol property. */
export async function withNamedProperty(prepared: PreparedRun, result: RunResult): Promise<RunResult | null> {
  if (prepared.scenario.property === undefined) return null;
  const { catalogue } = await import('../../../properties/subjects/catalogue.ts');
  const property = catalogue.find(({ name }) => name === prepared.scenario.property);
  if (property === undefined) return null;
  const { evaluateRun } = await import('../../library/properties/checkRun.ts');
  const { document } = result;
  const { violation, witnessed } = evaluateRun(prepared, document.seed, [property]).judgements[0]!.verdict;
  const expectation =
    witnessed || violation !== null
      ? { held: violation === null, observed: violation ?? 'yes' }
      : { held: false, observed: 'not exercised', needs: `a run in which ${property.witness}` };
  return {
    ...result,
    document: {
      ...document,
      expectations: [...document.expectations, { expect: property.name, ...expectation }],
    },
  };
}

/** The built-in checks and user requirements of a deployment, as fast-check properties. */
import fc from 'fast-check';
import { type ArbitraryRun, printedRun } from '../../experiment/arbitraries/printed.ts';
import { singleFault, withApplications } from '../../experiment/faults/singleFaults.ts';
import { judgeRequirement, limitsFor } from '../../experiment/requirements/requirements.ts';
import { prepare } from '../../input/load/prepare.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { answers, QUESTIONS } from './questions.ts';

export interface DeploymentProperty {
  readonly name: string;
  readonly statement: string;
  /** Pass this to `fc.assert` or `fc.check`. It throws an error that describes the violation. */
  readonly property: fc.IProperty<[ArbitraryRun]>;
}

const MAX_RUN_INDEX = 1_000_000;

/**
 * The built-in pass/fail checks of `sentinelsim test`, and limits such as `downtime within 15s`, each over
 * arbitrary single faults.
 * @param path a compose file, its folder or a scenario file
 * @throws InputError if the files or a limit are invalid
 */
export function propertiesOf(path: string, limits: readonly string[] = []): DeploymentProperty[] {
  const base = withApplications(prepare(path));
  const runs = fc.noShrink(fc.nat(MAX_RUN_INDEX)).map((index) => {
    const { prepared, seed } = singleFault(base, index, index, true);
    return printedRun(prepared, seed, { path });
  });
  const propertyOf = (
    name: string,
    statement: string,
    violationIn: (run: ArbitraryRun) => string | null,
  ) => ({
    name,
    statement,
    property: fc.property(runs, (run) => {
      const violation = violationIn(run);
      if (violation !== null) throw new Error(`${name}: ${violation}`);
    }),
  });
  return [
    ...QUESTIONS.filter(({ canFail }) => canFail).map(({ name, statement }) =>
      propertyOf(
        name,
        statement,
        ({ prepared, seed }) =>
          answers(simulate(prepared, seed).document, prepared.scenario, [name])[0]!.violation,
      ),
    ),
    ...limitsFor(base, limits).map((limit) =>
      propertyOf(limit.text, 'required', ({ prepared, seed }) => {
        const scenario = { ...prepared.scenario, expect: [limit.expectation] };
        return judgeRequirement(limit, simulate({ ...prepared, scenario }, seed).document, 0).violation;
      }),
    ),
  ];
}

/** What people hope for of their deployment, as properties for fast-check. */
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
  /** For `fc.assert` or `fc.check`; throws with the violation in words. */
  readonly property: fc.IProperty<[ArbitraryRun]>;
}

const MOST_RUNS = 1_000_000;

/**
 * The promises that `sentinelsim test` checks, and limits such as `downtime within 15s`, each over arbitrary single faults.
 * @param path a compose file, its folder or a scenario file
 * @throws InputError when the files or a limit cannot be used
 */
export function propertiesOf(path: string, limits: readonly string[] = []): DeploymentProperty[] {
  const base = withApplications(prepare(path));
  const runs = fc.noShrink(fc.nat(MOST_RUNS)).map((index) => {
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
    ...QUESTIONS.filter(({ isPromise }) => isPromise).map(({ name, promise }) =>
      propertyOf(
        name,
        promise,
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

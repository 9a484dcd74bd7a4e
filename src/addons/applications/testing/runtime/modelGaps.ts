/** Ends a test that needs something that the server model lacks. Its code could swallow the error reply, and pass. */
import { allowsNotChecked } from '../../../../domain/deployment/allowedRules.ts';
import { notCheckedItemOf } from '../../../../domain/runResult/actions/unsimulatedCommands.ts';
import { formatMs } from '../../../../util/text/format.ts';
import type { RunningTest } from './context.ts';
import { SimulationError } from './simulationError.ts';

/** The run says nothing about the code under test, so it is no counterexample. */
export class ModelGapError extends SimulationError {}

/** `CLIENT` also stands for `CLIENT TRACKING`. */
export const isAllowedCommand = (allowed: readonly string[], name: string): boolean =>
  allowed.some((each) => `${name} `.toUpperCase().startsWith(`${each} `.toUpperCase()));

export function failOnModelGaps(run: RunningTest, allowed: readonly string[]): void {
  const { simulation } = run;
  const { deployment } = simulation.cluster.scenario;
  simulation.bus.on('announce', ({ event, message: name, node, atUs }) => {
    if (event !== 'not-simulated' || isAllowedCommand(allowed, name)) return;
    if (allowsNotChecked(deployment, notCheckedItemOf(name))) return;
    const error = new ModelGapError(
      `sentinelsim does not simulate ${name}, which ${node} was asked for at ${formatMs((atUs - simulation.zeroUs) / 1000)}. ` +
        'A real server would act differently, so this run proves nothing.\n' +
        `Fix: test that code against a real server. If the test does not depend on it, set { allowUnsimulated: ['${name}'] }.`,
    );
    // The failure is queued, because the simulation is still handling the command's event.
    run.loop.queue(() => run.fail(error));
  });
}

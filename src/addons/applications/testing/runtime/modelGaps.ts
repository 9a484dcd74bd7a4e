/** Ends a test that needs something that the server model lacks. Its code could swallow the error reply, and pass. */
import { formatMs } from '../../../../util/text/format.ts';
import type { RunningTest } from './context.ts';
import { SimulationError } from './simulationError.ts';

/** The run says nothing about the code under test, so it is no counterexample. */
export class ModelGapError extends SimulationError {}

/** `CLIENT` also stands for `CLIENT TRACKING`. */
const covers = (allowed: string, name: string) =>
  `${name} `.toUpperCase().startsWith(`${allowed} `.toUpperCase());

export function failOnModelGaps(run: RunningTest, allowed: readonly string[]): void {
  if (allowed.some((name) => typeof name !== 'string'))
    throw new TypeError("The option allowUnsimulated must list names, such as ['PFADD'].");
  const { simulation } = run;
  simulation.bus.on('announce', ({ event, message: name, node, atUs }) => {
    if (event !== 'not-simulated' || allowed.some((each) => covers(each, name))) return;
    const error = new ModelGapError(
      `sentinelsim does not simulate ${name}, which ${node} was asked for at ${formatMs((atUs - simulation.zeroUs) / 1000)}. ` +
        'A real server would act differently, so this run proves nothing.\n' +
        `Fix: test that code against a real server. If the test does not depend on it, set { allowUnsimulated: ['${name}'] }.`,
    );
    // The failure is queued, because the simulation is still handling the command's event.
    run.loop.queue(() => run.fail(error));
  });
}

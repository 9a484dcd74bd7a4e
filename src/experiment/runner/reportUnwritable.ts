import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, addLimit, type Problems } from '../../util/parsing/problems.ts';

/**
 * Reports an error if the cluster accepts no writes even without a fault, because simulating faults would
 * show nothing.
 */
export function reportUnwritable(
  { name, scenario }: { readonly name: string; readonly scenario: Scenario },
  at: Position,
  problems: Problems,
): void {
  // The verdict is INCONCLUSIVE, and says why.
  if (scenario.deployment.workingChoice !== undefined) return;
  const simulation = new Simulation(prepareScenario(scenario), 1);
  simulation.runTo(0);
  const [client] = simulation.document().clients;
  if (client === undefined || client.acked > 0) return;
  const unknown = scenario.deployment.notes.find(({ code }) => code === 'unknown-roles');
  if (unknown !== undefined) {
    addLimit(problems, unknown.at, name, unknown.message, { hint: unknown.hint });
    return;
  }
  const found = Object.keys(client.refused).join(', ');
  addError(problems, at, `${name}: no write succeeds, even without a fault`, {
    shown: found === '' ? 'no acknowledged write' : found,
    expected: 'a deployment that accepts writes',
    hint: found.includes('NOREPLICAS') ? 'set min-replicas-to-write to 0 for it' : '',
  });
}

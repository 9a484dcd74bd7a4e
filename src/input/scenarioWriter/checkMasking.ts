/** Stand-ins can change what a script does, so a stored run with scripts is replayed once. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { textsOf } from '../../domain/secrets/containerTexts.ts';
import { CHANGED_RUN, reportChangedRun } from '../../domain/secrets/scriptNotice.ts';
import { containersOf } from '../../domain/secrets/storedContainers.ts';
import { withoutSecrets } from '../../domain/secrets/withoutSecrets.ts';
import { simulateLazily } from '../../simulation/run/simulate.ts';
import { isInputError } from '../../util/parsing/diagnostic.ts';
import {
  type CounterexampleMetadata,
  type CounterexampleOrigin,
  counterexampleText,
} from './counterexampleFile.ts';

function containerTextsOf({ deployment, next }: Scenario): string {
  return JSON.stringify(textsOf([deployment, next?.deployment ?? {}].map(containersOf)));
}

/** What happens in a run, without the messages, which may hold a secret or its stand-in. Null if it cannot run. */
function outcomeOf(scenario: Scenario, seed: number): string | null {
  try {
    const { events, clients, final } = simulateLazily(
      { scenario, isDeployment: false, path: '' },
      seed,
    ).document;
    return JSON.stringify([
      events.map(({ t, node, event }) => [t, node, event]),
      clients.map(({ acked, lost }) => [acked, lost?.count]),
      final.map((view) => JSON.stringify(view, ['node', 'role', 'link'])),
    ]);
  } catch (error) {
    if (isInputError(error)) return null;
    throw error;
  }
}

/** The command line also prints them. */
function maskingWarnings(original: Scenario, stored: Scenario, seed = original.seed ?? 1): string[] {
  if (containerTextsOf(original) === containerTextsOf(stored)) return [];
  if (outcomeOf(original, seed) === outcomeOf(stored, seed)) return [];
  reportChangedRun();
  return [CHANGED_RUN];
}

/** For a run that is stored in a run result or a page. */
export function checkMasking({ scenario }: Pick<PreparedRun, 'scenario'>, seed?: number): void {
  if (scenario.deployment.containerSetup !== undefined)
    maskingWarnings(scenario, withoutSecrets(scenario), seed);
}

/** The scenario file of a run. A comment at its top says if it gives another run. */
export function savedRunText(
  scenario: Scenario,
  origin: CounterexampleOrigin,
  folder: string,
  metadata: CounterexampleMetadata,
): string {
  return counterexampleText(scenario, origin, folder, metadata, (stored) =>
    maskingWarnings(scenario, stored, metadata.seed),
  );
}

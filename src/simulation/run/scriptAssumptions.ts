/** The notes of a run on scripts that need something that is not simulated. */
import { scriptItem } from '../../domain/deployment/coverage.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { loadNotesOf, withIdOfItem } from '../../domain/verdict/notChecked.ts';
import type { World } from '../../engine/world.ts';
import { supervisorOf } from './platform.ts';

/** What a script needs that is not simulated. */
export interface ScriptGap {
  /** A clause. */
  readonly reason: string;
  /** The program, option or host, as it may be shown. Absent for a limit of the shell. */
  readonly subject?: string | undefined;
}

/** Returns an entry for the `unmodelled` of a run result. */
export function scriptAssumption(
  script: string,
  { reason, subject = script }: ScriptGap,
  assumption: string,
): string {
  return withIdOfItem(
    `${script} is not simulated (${reason}); it is assumed to ${assumption}`,
    scriptItem(subject),
  );
}

/** The entries for the `unmodelled` of a run result that the files give. */
export function unmodelledInputOf(deployment: Deployment): string[] {
  const notes = loadNotesOf(deployment).filter(({ severity }) => severity === 'note');
  return [...new Set(notes.map(({ message }) => message))];
}

/** The other entries, which the run has added. */
export function scriptAssumptionsIn(
  { unmodelled }: Pick<RunDocument, 'unmodelled'>,
  deployment: Deployment,
): string[] {
  const ofInput = unmodelledInputOf(deployment);
  return unmodelled.filter((text) => !ofInput.includes(text));
}

/** What a run has assumed so far about scripts that it could not simulate. */
export function scriptAssumptionsOf(world: World): string[] {
  return supervisorOf(world)?.assumptions().slice() ?? [];
}

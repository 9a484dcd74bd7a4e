/** The notes of a run on scripts that need something that is not simulated. */
import type { World } from '../../engine/world.ts';
import { supervisorOf } from './platform.ts';

const ASSUMED = '); it is assumed to ';

/** Returns an entry for the `unmodelled` of a run result. */
export function scriptAssumption(script: string, reason: string, assumption: string): string {
  return `${script} is not simulated (${reason}${ASSUMED}${assumption}`;
}

export const isScriptAssumption = (text: string) => text.includes(ASSUMED);

/** What a run has assumed so far about scripts that it could not simulate. */
export function scriptAssumptionsOf(world: World): string[] {
  return supervisorOf(world)?.assumptions().filter(isScriptAssumption) ?? [];
}

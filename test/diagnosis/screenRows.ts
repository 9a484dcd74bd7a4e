/** The screen of `run`, and its rows. */
import { runScreenText } from '../../src/cli/runScreen/runScreen.ts';

/** Without the footer, and without the replays of other seeds. */
export function screenOf({ otherEndings: _, ...diagnosis }) {
  const { document, prepared, tests, datasetKeys } = diagnosis.original();
  const context = { ...diagnosis, deployment: prepared.scenario.deployment, tests, datasetKeys };
  return runScreenText(document, context, { colour: false }, 27);
}

export const withoutHeadline = (screen) => screen.slice(screen.indexOf('\n\n'));

/** The lines under a label, without it. */
export const blockOf = (screen, label) =>
  new RegExp(`^${label} +(.*(?:\\n +.*)*)`, 'm').exec(withoutHeadline(screen))?.[1] ?? '';

export const unwrapped = (text) => text.replace(/\s+/g, ' ');
export const rowOf = (screen, label) => unwrapped(blockOf(screen, label));

/** The agreement of a batch with real servers, as text for the terminal and the docs. */
import { groupBy } from '../../../src/util/sorted.ts';
import { formatList } from '../../../src/util/text/format.ts';
import type { Kind, StoredTrial } from './storedBatch.ts';

export const FIGURE_PAGES = ['README.md', 'docs/accuracy.md', 'docs/contributing/conformance.md'];

const LABELS: Readonly<Record<Kind, string>> = {
  configurations: 'configurations',
  faults: 'fault scenarios',
  load: 'scenarios with load',
  restarts: 'restarts',
};

export const nameOf = ({ kind, seed, server }: Pick<StoredTrial, 'kind' | 'seed' | 'server'>): string =>
  `${kind}-${seed}-${server.replace(' ', '-')}`;

function agreementText(trials: readonly StoredTrial[], stage: 'blind' | 'replayed'): string {
  const counts = [...groupBy(trials, ({ kind }) => kind)].map(
    ([kind, all]) =>
      `${all.filter((trial) => trial[stage].length === 0).length} of ${all.length} ${LABELS[kind]}`,
  );
  const falsePasses = trials.filter((trial) => trial[stage].some(({ kind }) => kind === 'false PASS'));
  return `${formatList(counts)}, with ${falsePasses.length || 'no'} false PASS`;
}

/** Returns the Markdown of each part by the name of its marker. */
export function figureSections(trials: readonly StoredTrial[]): Record<string, string> {
  return { blind: agreementText(trials, 'blind'), replayed: agreementText(trials, 'replayed') };
}

export function batchReport(trials: readonly StoredTrial[]): string {
  const lines = trials.flatMap((trial) =>
    trial.replayed.map(({ kind, text }) => `${nameOf(trial)}: ${kind}: ${text}\n`),
  );
  return `${lines.join('')}Real servers agree in ${agreementText(trials, 'replayed')}.\n`;
}

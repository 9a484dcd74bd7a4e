/** Scenarios as text, for jobs that are sent to other processes. */
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { fromPlainText, plainText } from '../../util/text/plainText.ts';

/** The cluster of a variant without what runs do not depend on: positions in files, notes, names of files. */
export function clusterText(scenario: Scenario): string {
  const nowhere = { file: '', line: 1, column: 1 };
  const bare = <Node extends object>(node: Node) => ({ ...node, at: nowhere, lines: undefined });
  const { deployment } = scenario;
  const { redis, sentinels } = deployment;
  return plainText({
    ...scenario,
    name: 'study',
    about: '',
    timeline: [],
    expect: [],
    deployment: {
      ...deployment,
      name: 'study',
      redis: redis.map(bare),
      sentinels: sentinels.map(bare),
      libraries: undefined,
      notes: [],
    },
  });
}

/** The last texts that were read: jobs of a variant come one after the other. */
const MOST_KNOWN = 64;
const known = new Map<string, unknown>();

/** What a text of {@link plainText} stands for. */
export function readOnce<Data>(text: string): Data {
  const found = known.get(text);
  if (found !== undefined) return found as Data;
  if (known.size >= MOST_KNOWN) known.delete(known.keys().next().value!);
  const data = fromPlainText<Data>(text);
  known.set(text, data);
  return data;
}

/** Finds the steps that fail only because of the state that an earlier section of the runbook left. */

import { formatList } from '../../util/text/format.ts';
import { isDisruption } from './evaluation/clusterContext.ts';
import { hasSent } from './host/commandEffects.ts';
import type { ClusterSnapshot } from './host/containers/clusterSnapshot.ts';
import type { Runbook, RunbookStep } from './parser/runbook.ts';
import { playSteps, type RunbookPlay, type Stage } from './playRunbook.ts';
import type { StepRun } from './stepRun.ts';

/** Each check replays the runbook, so only this many sections are checked. */
const SECTIONS_MAX = 6;

export interface Leftover {
  /** The number of the step that left the state. */
  readonly n: number;
  readonly sentence: string;
}

const CHANGING_COMMAND =
  /^(?:config (?:set|rewrite)|acl (?:setuser|deluser|load|save)|sentinel (?:set|remove|reset|monitor|config set)|flush(?:all|db))\b/i;

export const changesCluster = ({ lineResults }: StepRun): boolean =>
  lineResults.some(({ records }) =>
    records.some((record) => isDisruption(record) || hasSent(record, CHANGING_COMMAND)),
  );

/** Describes the nodes that are in another state than at the start, by node. */
function differencesOf(now: ClusterSnapshot, start: ClusterSnapshot): Map<string, string> {
  return new Map(
    [...now.nodes].flatMap(([name, { isUp, role }]): [string, string][] => {
      const first = start.nodes.get(name)!;
      if (first.isUp && !isUp) return [[name, `${name} down`]];
      return first.role === 'master' && role === 'replica' ? [[name, `${name} as a replica`]] : [];
    }),
  );
}

/** `command` is the line that failed. A step that changed a node which it names is the likeliest cause. */
function leftoverOf(
  earlier: readonly StepRun[],
  now: ClusterSnapshot,
  start: ClusterSnapshot,
  command: string,
): Leftover {
  const differences = differencesOf(now, start);
  const caused = (run: StepRun) =>
    [...differencesOf(run.eventual, start), ...differencesOf(run.afterPause, start)].filter(
      ([name, text]) => differences.get(name) === text && differencesOf(run.before, start).get(name) !== text,
    );
  const isNamed = (node: string) =>
    command
      .split(/\s+/)
      .some((word) => `-${word}-`.replaceAll('_', '-').includes(`-${node.replaceAll('_', '-')}-`));
  const cause =
    earlier.findLast((run) => caused(run).some(([node]) => isNamed(node))) ??
    earlier.findLast((run) => caused(run).length > 0);
  const { n, line } = (cause ?? earlier.at(-1)!).step;
  const step = `step ${n} (line ${line})`;
  const state =
    cause === undefined
      ? `the state that earlier sections left, up to ${step}`
      : `the state of an earlier section: ${step} left ${formatList([...new Set(caused(cause).map(([, text]) => text))])}`;
  return { n, sentence: `It passes on a fresh cluster, and fails only because of ${state}` };
}

/** Replays each section with a failed step, without the steps of earlier sections that change the cluster. */
export async function findLeftovers(
  runbook: Runbook,
  play: RunbookPlay,
  stage: Stage,
): Promise<Map<RunbookStep, Leftover>> {
  const leftovers = new Map<RunbookStep, Leftover>();
  const { runs, judgements } = play;
  const failed = runs.filter(({ step }) => judgements.get(step)!.verdict === 'wrong');
  const sections = runbook.kind === 'markdown' ? [...new Set(failed.map(({ step }) => step.section))] : [];
  for (const section of sections.slice(0, SECTIONS_MAX)) {
    const first = runs.findIndex(({ step }) => step.section === section);
    const earlier = runs.slice(0, first).filter(changesCluster);
    if (earlier.length === 0) continue;
    const kept = runs.filter((run, index) =>
      index < first ? !earlier.includes(run) : run.step.section === section,
    );
    const alone = await playSteps(runbook, [...new Set(kept.map(({ step }) => step))], stage, true);
    for (const { step } of failed) {
      if (step.section !== section || alone.judgements.get(step)!.verdict !== 'ok') continue;
      const { line } = judgements.get(step)!.findings[0]!;
      const command = step.lines.find((each) => each.line === line)?.text ?? '';
      leftovers.set(step, leftoverOf(earlier, runs[first]!.before, runs[0]!.before, command));
    }
  }
  return leftovers;
}

/**
 * Summarises in one sentence how a step changed the cluster or, if nothing changed, what the step printed.
 */

import { formatList, formatRoughTime } from '../../../util/text/format.ts';
import { shownFieldValue, shownOutput } from '../shown/shownOutput.ts';
import type { StepRun } from '../stepRun.ts';
import type { ClusterContext } from './clusterContext.ts';
import { isDisruption } from './clusterContext.ts';
import { findField, findReportedMasters } from './parseOutput.ts';

/** Describes each failover, with its delay after the last disruptive command. */
function describeFailovers({ before, afterPause, lineResults, switchedMs }: StepRun): string[] {
  const record = lineResults
    .flatMap(({ records }) => records)
    .findLast((each) => switchedMs !== null && each.atMs < switchedMs && isDisruption(each));
  return [...afterPause.masters].flatMap(([name, node]) => {
    const former = before.masters.get(name);
    if (former === undefined || former === node) return [];
    const time =
      record === undefined || switchedMs === null
        ? ''
        : ` after ${formatRoughTime(switchedMs - record.atMs)}`;
    return [`failover from ${former} to ${node}${time}`];
  });
}

function describeNodeChanges({ before, afterPause: after }: StepRun): string[] {
  const nodes = [...after.nodes];
  const nodesWhere = (predicate: (node: string) => boolean) => nodes.map(([node]) => node).filter(predicate);
  const wasUp = (node: string) => before.nodes.get(node)?.isUp === true;
  const isUp = (node: string) => after.nodes.get(node)!.isUp;
  const down = nodesWhere((node) => wasUp(node) && !isUp(node));
  const up = nodesWhere((node) => !wasUp(node) && isUp(node));
  const demoted = nodesWhere(
    (node) => before.nodes.get(node)?.role === 'master' && after.nodes.get(node)!.role === 'replica',
  );
  const hasMaster = ({ nodes: all }: StepRun['after']) =>
    [...all.values()].some(({ role }) => role === 'master');
  const replicas = up.filter((node) => after.nodes.get(node)!.role === 'replica');
  return [
    ...demoted.map((node) => `${node} is now a replica`),
    ...(down.length === 0 ? [] : [`${formatList(down)} ${down.length === 1 ? 'is' : 'are'} down`]),
    ...(up.length === 0
      ? []
      : [
          `${formatList(up)} ${up.length === 1 ? 'is' : 'are'} up again${replicas.length === up.length && up.length === 1 ? ', as a replica' : ''}`,
        ]),
    ...(hasMaster(before) && !hasMaster(after) ? ['no master is left, so writes fail'] : []),
  ];
}

function describeOutput(run: StepRun, { nodeAt }: ClusterContext): string[] {
  const last = findReportedMasters(run.lineResults, nodeAt).at(-1);
  if (last !== undefined)
    return [`Sentinel reports ${last.node ?? 'an unknown node'} (${last.address}:${last.port}) as master`];
  const fields = ['role', 'connected_slaves', 'master_link_status'].flatMap((name) => {
    const value = findField(name, run.lineResults);
    return value === undefined ? [] : [`${name}:${shownFieldValue(name, value)}`];
  });
  if (fields.length > 0) return [`output: ${fields.join(', ')}`];
  const lines = run.lineResults
    .flatMap(({ stdout }) => stdout.split('\n'))
    .filter((line) => line.trim() !== '');
  const [first] = lines.length > 3 ? [] : lines.slice(-1);
  const shown: string | null = first === undefined ? null : shownOutput(first);
  return shown === null ? [] : [`output: ${shown}`];
}

export function describeStep(run: StepRun, context: ClusterContext): string {
  const effects = [...describeFailovers(run), ...describeNodeChanges(run)];
  const all = effects.length > 0 ? effects : describeOutput(run, context);
  return all.length > 0 ? all.join('; ') : 'no errors';
}

/** What a step did to the cluster, or learned of it, in a sentence. */
import { list, span } from '../../../util/text/numbers.ts';
import type { StepRun } from '../rehearsal.ts';
import { fieldShown, mastersNamed } from './answers.ts';
import { isDisruption } from './cast.ts';
import type { Cast } from './claims.ts';

const LONGEST = 90;

/** Who takes over, and how long after the last thing that was done before. */
function takeOvers({ before, later, outcomes, switchedMs }: StepRun): string[] {
  const act = outcomes
    .flatMap(({ acts }) => acts)
    .findLast((each) => switchedMs !== null && each.atMs < switchedMs && isDisruption(each));
  return [...later.masters].flatMap(([name, node]) => {
    const former = before.masters.get(name);
    if (former === undefined || former === node) return [];
    const time = act === undefined || switchedMs === null ? '' : ` after ${span(switchedMs - act.atMs)}`;
    return [`${node} takes over from ${former}${time}`];
  });
}

function changes({ before, later: after }: StepRun): string[] {
  const nodes = [...after.nodes];
  const now = (isSo: (node: string) => boolean) => nodes.map(([node]) => node).filter(isSo);
  const wasUp = (node: string) => before.nodes.get(node)?.isUp === true;
  const isUp = (node: string) => after.nodes.get(node)!.isUp;
  const down = now((node) => wasUp(node) && !isUp(node));
  const up = now((node) => !wasUp(node) && isUp(node));
  const demoted = now(
    (node) => before.nodes.get(node)?.role === 'master' && after.nodes.get(node)!.role === 'replica',
  );
  const hasMaster = ({ nodes: all }: StepRun['after']) =>
    [...all.values()].some(({ role }) => role === 'master');
  const replicas = up.filter((node) => after.nodes.get(node)!.role === 'replica');
  return [
    ...demoted.map((node) => `${node} is a replica now`),
    ...(down.length === 0 ? [] : [`${list(down)} ${down.length === 1 ? 'is' : 'are'} down`]),
    ...(up.length === 0
      ? []
      : [
          `${list(up)} ${up.length === 1 ? 'runs' : 'run'} again${replicas.length === up.length && up.length === 1 ? ', as a replica' : ''}`,
        ]),
    ...(hasMaster(before) && !hasMaster(after) ? ['no server is a master now: nobody can write'] : []),
  ];
}

function learned(run: StepRun, { nodeAt }: Cast): string[] {
  const last = mastersNamed(run.outcomes, nodeAt).at(-1);
  if (last !== undefined)
    return [`the Sentinels name ${last.node ?? 'nobody'} (${last.address}:${last.port})`];
  const fields = ['role', 'connected_slaves', 'master_link_status'].flatMap((name) => {
    const value = fieldShown(name, run.outcomes);
    return value === undefined ? [] : [`${name}:${value}`];
  });
  if (fields.length > 0) return [`the answer is ${fields.join(', ')}`];
  const lines = run.outcomes.flatMap(({ stdout }) => stdout.split('\n')).filter((line) => line.trim() !== '');
  const [first] = lines.length > 3 ? [] : lines.slice(-1);
  if (first === undefined) return [];
  return [
    `the answer is ${first.trim().length > LONGEST ? `${first.trim().slice(0, LONGEST)}…` : first.trim()}`,
  ];
}

export function tellOf(run: StepRun, cast: Cast): string {
  const told = [...takeOvers(run), ...changes(run)];
  const all = told.length > 0 ? told : learned(run, cast);
  return all.length > 0 ? all.join('; ') : 'no error';
}

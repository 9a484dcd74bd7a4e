/** Names the failures of pods. What happens to a pod differs so much by mode that each name states it. */

import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import type {
  Component,
  ComponentFailure,
  ComponentKind,
  FailureMode,
  NamedFailures,
  Topology,
} from './failures.ts';

const MODE_TEXTS: Readonly<Record<ComponentKind, Partial<Record<FailureMode, string>>>> = {
  process: { crash: 'crashed', silence: 'paused' },
  pod: { crash: 'not replaced', deletion: 'deleted' },
  machine: { crash: 'lost', silence: 'partitioned', drain: 'drained' },
  site: { crash: 'lost', silence: 'partitioned' },
  workload: {},
  link: {},
};

/** The role of a component, in the singular and for two. */
function roleOf({ kind, ends, name }: Component, { deployment }: Topology): readonly [string, string] {
  const hasMaster = ends.flat().includes(firstMaster(deployment));
  if (kind === 'workload') return [`a rolling update of ${name}`, ''];
  if (kind === 'site') return [name, name];
  if (kind === 'link') {
    const where = hasMaster ? 'to the master’s node' : 'between other nodes';
    return [`a link ${where}`, `two links ${where}`];
  }
  const noun = { process: 'container', pod: 'pod', machine: 'node' }[kind];
  if (hasMaster) return [`the master’s ${noun}`, ''];
  if (kind === 'machine') return ['another node', 'two other nodes'];
  const role = deployment.redis.some((node) => ends.flat().includes(node.name)) ? 'replica' : 'Sentinel';
  return [`a ${role}’s ${noun}`, `two ${role}s’ ${noun}s`];
}

/** Such as `the master’s pod deleted`, or `the master’s node lost + a Sentinel’s container crashed`. */
function nameOf({ parts, form }: ComponentFailure, topology: Topology): string {
  const master = firstMaster(topology.deployment);
  const weight = ({ kind, ends }: Component) => (kind === 'link' ? 2 : Number(!ends.flat().includes(master)));
  const names = parts
    .map((part) => ({
      weight: weight(part),
      texts: roleOf(part, topology).map((role) => `${role} ${MODE_TEXTS[part.kind][form] ?? ''}`.trimEnd()),
    }))
    .sort((a, b) => a.weight - b.weight || (a.texts[0]! < b.texts[0]! ? -1 : 1))
    .map(({ texts }) => texts);
  const [one, other] = names;
  if (other === undefined) return one![0]!;
  return one![0] === other[0] ? one![1]! : `${one![0]} + ${other[0]}`;
}

/**
 * Names the `failures` of one table row: single ones first, and of those the master's. A double failure is left
 * out if one of its parts is in the row alone.
 * @param all every simulated failure
 */
export function namePodFailures(
  failures: readonly ComponentFailure[],
  all: readonly ComponentFailure[],
  topology: Topology,
): NamedFailures[] {
  const master = firstMaster(topology.deployment);
  const singles = failures.filter(({ parts }) => parts.length === 1);
  const isCovered = ({ parts, form }: ComponentFailure) =>
    parts.length > 1 && singles.some((single) => single.form === form && parts.includes(single.parts[0]!));
  const weight = ({ parts }: ComponentFailure) =>
    4 * parts.length +
    2 * Number(parts.some(({ kind }) => kind === 'link')) +
    Number(!parts.some(({ ends }) => ends.flat().includes(master)));
  const count = (among: readonly string[], name: string) => among.filter((each) => each === name).length;
  const [here, everywhere] = [failures, all].map((list) => list.map((failure) => nameOf(failure, topology)));
  const listed = failures.filter((failure) => !isCovered(failure)).sort((a, b) => weight(a) - weight(b));
  return [...groupBy(listed, (failure) => nameOf(failure, topology))].map(([name, members]) => {
    const [cases, allCases] = [count(here!, name), count(everywhere!, name)];
    return {
      name: cases === allCases ? name : `${name} (${cases} of ${allCases} cases)`,
      role: members[0]!.parts.map((part) => roleOf(part, topology)[0]).join(' + '),
      failures: members,
    };
  });
}

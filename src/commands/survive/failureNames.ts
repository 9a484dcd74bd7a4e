/**
 * Names failures for reports: by role ("a replica") if all failures of that role have the same outcome,
 * otherwise by the name of the node, machine or link.
 */

import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import type { Component, ComponentFailure, FailureMode, NamedFailures, Topology } from './failures.ts';
import { namePodFailures } from './podFailureNames.ts';

interface RoleName {
  readonly one: string;
  /** The name for two components of this role. */
  readonly two: string;
}

function roleOf({ kind, ends, name }: Component, { deployment }: Topology): RoleName {
  const master = firstMaster(deployment);
  const hasMaster = ends.some((nodes) => nodes.includes(master));
  if (kind === 'site') return { one: name, two: name };
  if (kind === 'link')
    return hasMaster
      ? { one: 'a link to the master’s host', two: 'two links to the master’s host' }
      : { one: 'a link between other hosts', two: 'two links between other hosts' };
  if (kind === 'machine')
    return hasMaster
      ? { one: 'the master’s host', two: '' }
      : { one: 'another host', two: 'two other hosts' };
  if (hasMaster) return { one: 'the master', two: '' };
  return deployment.redis.some((node) => node.name === name)
    ? { one: 'a replica', two: 'two replicas' }
    : { one: 'a Sentinel', two: 'two Sentinels' };
}

function roleNameOf({ parts }: ComponentFailure, topology: Topology): string {
  const master = firstMaster(topology.deployment);
  const weight = ({ kind, ends }: Component) =>
    kind === 'link' ? 2 : ends.some((nodes) => nodes.includes(master)) ? 0 : 1;
  const ordered = [...parts].sort((a, b) => weight(a) - weight(b));
  const [one, other] = ordered.map((part) => roleOf(part, topology));
  if (other === undefined) return one!.one;
  return one!.one === other.one ? one!.two : `${one!.one} + ${other.one}`;
}

/** The identifiers of everything that fails: node names, and each link as its joined ends. */
function affectedIds({ parts }: ComponentFailure): readonly string[] {
  return parts.flatMap(({ kind, ends }) => (kind === 'link' ? [ends.flat().join('|')] : ends.flat()));
}

const isMachineFailure = ({ parts }: ComponentFailure) =>
  parts.every(({ kind }) => kind === 'machine' || kind === 'site');

/**
 * True if `other` is a smaller failure contained in `failure`, so that the report can omit `failure`. A
 * failure of whole machines is still listed, because users look for it, unless it is a pair and `other` is a
 * single failure.
 */
function isCoveredBy(failure: ComponentFailure, other: ComponentFailure): boolean {
  if (isMachineFailure(failure) && (failure.parts.length === 1 || other.parts.length > 1)) return false;
  const [ids, otherIds] = [affectedIds(failure), affectedIds(other)];
  return (
    failure.form === other.form &&
    otherIds.length < ids.length &&
    otherIds.every((name) => ids.includes(name))
  );
}

const MODE_TEXTS: Readonly<Partial<Record<FailureMode, Readonly<Record<'process' | 'host', string>>>>> = {
  crash: { process: 'crashed', host: 'down' },
  silence: { process: 'paused', host: 'partitioned' },
};

/** Appends the failure mode to a name, because a crash and a pause of the same node can end differently. */
function withMode(name: string, { parts }: ComponentFailure, form: FailureMode): string {
  // A link has only one failure mode.
  const modes = parts.flatMap(({ kind }) =>
    kind === 'link' ? [] : MODE_TEXTS[form]![kind === 'process' ? kind : 'host'],
  );
  return modes.length === 0 ? name : `${name} (${[...new Set(modes)].join(' and ')})`;
}

const hasLink = ({ parts }: ComponentFailure) => parts.some(({ kind }) => kind === 'link');

/**
 * Names the `failures` of one table row.
 * @param all every simulated failure
 */
export function nameFailures(
  failures: readonly ComponentFailure[],
  all: readonly ComponentFailure[],
  topology: Topology,
): NamedFailures[] {
  if (topology.deployment.kubernetes !== undefined) return namePodFailures(failures, all, topology);
  const minimal = failures.filter((failure) => !failures.some((other) => isCoveredBy(failure, other)));
  const weight = (failure: ComponentFailure) =>
    4 * failure.parts.length + 2 * Number(hasLink(failure)) + Number(!isMachineFailure(failure));
  const simplestFirst = [...minimal].sort((a, b) => weight(a) - weight(b));
  const byRole = groupBy(simplestFirst, (failure) => roleNameOf(failure, topology));
  return [...byRole].flatMap(([role, members]) => {
    const sameRole = all.filter((failure) => roleNameOf(failure, topology) === role);
    const hasMode = (form?: FailureMode) => (failure: ComponentFailure) =>
      form === undefined || failure.form === form;
    const coversRole = (form?: FailureMode) =>
      sameRole.filter(hasMode(form)).every((failure) => failures.includes(failure)) &&
      members.some(hasMode(form));
    const named = (name: string) => [{ name, role, failures: members }];
    if (coversRole()) return named(role);
    const modes = (['crash', 'silence'] as const).filter((form) => coversRole(form));
    if (modes.length === 1 && members.every(hasMode(modes[0])))
      return named(withMode(role, members[0]!, modes[0]!));
    const byComponent = nameByComponent(members, role);
    // There are too many pairs to name each.
    return byComponent.length === 1 || members[0]!.parts.length === 1
      ? byComponent
      : named(`${role} (${members.length} of ${sameRole.length} cases)`);
  });
}

function nameByComponent(members: readonly ComponentFailure[], role: string): NamedFailures[] {
  const byName = groupBy(members, ({ parts }) => parts.map(({ name }) => name).join(' + '));
  return [...byName].map(([name, failures]) => ({
    name: failures.length > 1 ? name : withMode(name, failures[0]!, failures[0]!.form),
    role,
    failures,
  }));
}

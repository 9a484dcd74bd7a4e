/** Parses the clients of a scenario file into {@link ClientPlan} values. */

import { addError } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, childText, entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { groupsOf } from '../deployment/placement.ts';
import { proxyInstancesOf, proxyNamed } from '../deployment/platforms/proxy.ts';
import { readLibrary } from './clientLibrary.ts';
import { readTask } from './clientTasks.ts';
import { DEFAULT_CLIENT } from './defaults.ts';
import { readDurationUs } from './networkConditions.ts';
import type { ClientPlan, PerSentinel } from './scenario.ts';
import { checkSupportedTask } from './supportedTasks.ts';
import { readNode, type ScenarioNames } from './targets.ts';

type Discover = ClientPlan['discover'];

function readDiscover(node: YamlNode, names: ScenarioNames, direct: boolean): Discover {
  const discover = child(node, 'discover');
  if (discover === undefined) return direct ? null : 'sentinel';
  if (direct) {
    addError(names.problems, discover.at, 'a client cannot have both discover and connect', {
      expected: 'discover or connect',
    });
  }
  if (discover.kind === 'scalar') return 'sentinel';
  return itemsOf(discover)
    .map((item) => readNode(item, names, 'sentinel'))
    .filter((name) => name !== null);
}

function nodeOrNull(node: YamlNode | undefined, names: ScenarioNames, kind: 'redis' | 'any'): string | null {
  return node === undefined ? null : readNode(node, names, kind);
}

function readMaster(
  node: YamlNode | undefined,
  { deployment, problems }: ScenarioNames,
): Pick<ClientPlan, 'master'> {
  if (node?.kind !== 'scalar') return {};
  const known = new Set(deployment.sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name)));
  if (!known.has(node.text)) {
    const hint = typoSuggestion(node.text, [...known]);
    addError(problems, node.at, `no Sentinel monitors ${node.text}`, {
      shown: node.text,
      expected: [...known].join(', '),
      hint,
    });
  }
  return { master: node.text };
}

function readPerSentinel(node: YamlNode | undefined, names: ScenarioNames): PerSentinel {
  if (node === undefined) return null;
  if (node.kind === 'scalar') return node.text;
  const known = names.deployment.sentinels.map(({ name }) => name);
  const entries = entriesOf(node).map(([name, { keyAt }]) => {
    if (!known.includes(name))
      addError(names.problems, keyAt, `there is no Sentinel named ${name}`, {
        shown: name,
        expected: known.join(', '),
        hint: typoSuggestion(name, known),
      });
    return [name, childText(node, name)!];
  });
  return Object.fromEntries(entries);
}

function readSentinelLogin(node: YamlNode, names: ScenarioNames): Pick<ClientPlan, 'sentinelLogin'> {
  const user = readPerSentinel(child(node, 'sentinelUser'), names);
  const password = readPerSentinel(child(node, 'sentinelPassword'), names);
  return user === null && password === null ? {} : { sentinelLogin: { user, password } };
}

function readClient(node: YamlNode, names: ScenarioNames): ClientPlan {
  const connect = child(node, 'connect');
  const timeout = child(node, 'timeout');
  const connections = childText(node, 'connections');
  return {
    ...readMaster(child(node, 'master'), names),
    name: childText(node, 'name')!,
    at: nodeOrNull(child(node, 'at'), names, 'any'),
    discover: readDiscover(node, names, connect !== undefined),
    connect:
      proxyNamed(names.deployment, childText(node, 'connect') ?? null)?.name ??
      nodeOrNull(connect, names, 'redis'),
    rediscover: childText(node, 'rediscover') === 'always' ? 'always' : 'on-error',
    writeUs: readDurationUs(child(node, 'write')),
    readsUs: readDurationUs(child(node, 'reads')),
    timeoutUs: timeout === undefined ? DEFAULT_CLIENT.timeoutUs : readDurationUs(timeout),
    subscribe: childText(node, 'subscribe') === 'true',
    user: childText(node, 'user') ?? null,
    password: childText(node, 'password') ?? null,
    ...readSentinelLogin(node, names),
    fromUs: readDurationUs(child(node, 'from')) ?? DEFAULT_CLIENT.fromUs,
    ...(connections === undefined ? {} : { connections: Number(connections) }),
    ...(childText(node, 'measuresLossOnly') === 'true' && { measuresLossOnly: true }),
    ...(childText(node, 'followsMaster') === 'true' && { followsMaster: true }),
    ...readTask(node, names.problems),
    ...readLibrary(node, names.problems, 'file'),
  };
}

/** Returns the names of the clients, and reports each name that is already in use. */
export function readClientNames(
  node: YamlNode | undefined,
  names: Omit<ScenarioNames, 'clients'>,
): readonly string[] {
  const taken = new Set([
    ...names.deployment.redis.map(({ name }) => name),
    ...names.deployment.sentinels.map(({ name }) => name),
    ...groupsOf(names.deployment).keys(),
    ...proxyInstancesOf(names.deployment).map(({ name }) => name),
  ]);
  return itemsOf(node).map((client) => {
    const name = child(client, 'name')!;
    const text = childText(client, 'name')!;
    if (taken.has(text)) {
      addError(names.problems, name.at, `the name ${text} is already in use`, {
        shown: text,
        expected: 'a name that is not used by a node, another client, a host or a site',
      });
    }
    taken.add(text);
    return text;
  });
}

function checkPeriods(node: YamlNode, names: ScenarioNames): void {
  for (const key of ['write', 'reads']) {
    const period = child(node, key);
    if (period === undefined || readDurationUs(period) !== 0) continue;
    addError(names.problems, period.at, `the ${key} interval cannot be zero`, {
      found: childText(node, key)!,
      expected: 'a duration above zero',
    });
  }
}

function checkFollower(node: YamlNode, { problems }: ScenarioNames): void {
  const { at } = child(node, 'followsMaster')!;
  if (child(node, 'at') === undefined)
    addError(problems, at, 'followsMaster needs a node to start at', {
      hint: 'add at: with the first master',
    });
  for (const key of ['connect', 'connections', 'reads', 'blpop'])
    if (child(node, key) !== undefined)
      addError(problems, at, `a client cannot have both followsMaster and ${key}`, {
        hint: 'remove one of them',
      });
}

/** Parses the list under the `clients` key. */
export function readClients(node: YamlNode | undefined, names: ScenarioNames): readonly ClientPlan[] {
  return itemsOf(node).map((client) => {
    checkPeriods(client, names);
    const plan = readClient(client, names);
    if (plan.followsMaster) checkFollower(client, names);
    checkSupportedTask(plan, client, names.problems);
    return plan;
  });
}

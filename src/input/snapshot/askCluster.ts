/** Asks one Sentinel, and then every node that a reply names. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type HostPort, leadsBack } from '../../../models/network/address.ts';
import { withNames } from '../../domain/causes/cause.ts';
import { START_MONITORING, stepsText } from '../../domain/causes/manualRepairs.ts';
import {
  addressIn,
  type Fields,
  formatEndpoint,
  hasFlag,
  type LiveState,
  type NodeState,
  numberedLines,
  numberIn,
  parseEndpoint,
  upstreamOf,
} from '../../domain/liveState/liveState.ts';
import { SECRET_SETTINGS } from '../../domain/liveState/replyFields.ts';
import { LOGIN_ADVICE, refusedLogin } from '../../domain/liveState/snapshot.ts';
import { EnvironmentError } from '../../util/environmentError.ts';
import { LIMITS } from '../../util/limits.ts';
import { capitalizeAdvice, formatNumber } from '../../util/text/format.ts';
import { type AskedNode, askNode } from './askNode.ts';
import { mappedEndpoint, type SnapshotConnectionOptions } from './connectionOptions.ts';
import { measureWorkload } from './measureWorkload.ts';

const PARALLEL_CONNECTIONS = 32;
/** A replica that lacks a write for this long lags. */
const LAG_MS = 1000;
/** After a restart, Sentinel learns the new run ID with its next INFO. */
const SETTLED_UPTIME_SEC = 30;

interface AddressMention {
  readonly address: string;
  readonly kind: 'sentinel' | 'server';
  /** The Sentinel's entry, if a Sentinel named it. */
  readonly entry?: Fields;
}

function mentionsBy(node: NodeState): AddressMention[] {
  const mention = (kind: AddressMention['kind']) => (entry: Fields | null) => {
    const address = addressIn(entry);
    return entry === null || address === null || entry.port === '0' ? [] : [{ address, kind, entry }];
  };
  const upstream = upstreamOf(node);
  return [
    ...node.masters.flatMap(({ master, replicas, sentinels }) => [
      ...[master, ...(replicas ?? [])].flatMap(mention('server')),
      ...(sentinels ?? []).flatMap(mention('sentinel')),
    ]),
    ...numberedLines(node.info, 'slave').flatMap(mention('server')),
    ...(upstream === null ? [] : [{ address: upstream, kind: 'server' } as const]),
  ].filter(({ address }) => parseEndpoint(address) !== null);
}

const failed = (kind: AskedNode['kind'], failure: string): AskedNode => ({
  kind,
  info: {},
  config: null,
  masters: [],
  errors: [],
  failure,
});

/** Null for a loopback address of a remote cluster, which here would lead to an unrelated local process. */
function routeTo(address: string, options: SnapshotConnectionOptions): HostPort | null {
  const endpoint = parseEndpoint(address)!;
  return (
    mappedEndpoint(endpoint, options) ??
    (leadsBack(endpoint.host) && !leadsBack(options.start.host) ? null : endpoint)
  );
}

/** Behind port forwarding, or at an address that was reused, another process can answer. */
function isStranger(
  { kind, info, masters, errors }: AskedNode,
  { kind: expected, entry }: AddressMention,
  names: ReadonlySet<string>,
): boolean {
  if (kind !== expected) return true;
  if (kind === 'sentinel')
    return errors.length === 0 && masters.length > 0 && !masters.some(({ name }) => names.has(name));
  const isCurrent = Boolean(entry?.runid) && !hasFlag(entry!, 's_down', 'disconnected');
  return (
    isCurrent &&
    entry!.runid !== info.run_id &&
    (numberIn(info, 'uptime_in_seconds') ?? 0) > SETTLED_UPTIME_SEC
  );
}

async function visit(
  mention: AddressMention,
  names: ReadonlySet<string>,
  options: SnapshotConnectionOptions,
): Promise<AskedNode> {
  const { address, kind } = mention;
  const route = routeTo(address, options);
  if (route === null)
    return failed(kind, 'it is a loopback address on another host, and --map gives no other');
  const answer = await askNode(route, kind, options);
  if (answer.failure !== undefined || !isStranger(answer, mention, names)) return answer;
  return failed(
    kind,
    `another process than the ${kind === 'server' ? kind : 'Sentinel'} that the cluster means answers at ${formatEndpoint(route)}`,
  );
}

const START_HINTS: readonly (readonly [RegExp, string])[] = [
  [/^NOPERM/, 'Give the user the ACL rule of docs/incidents.md.'],
  [/^DENIED/, 'Run this on the host of the Sentinel, or give the Sentinel a password.'],
  [
    /^TLS/,
    'Give the authority with --cacert, a client certificate with --cert and --key, and the name in the certificate with --sni.',
  ],
  [/closed|protocol/, 'Use rediss:// for a TLS port, and redis:// for a plain one.'],
  [
    /^no reply/,
    'Check the host, the port and the firewall, use redis:// unless the port has TLS, or raise --timeout.',
  ],
];

function checkStart({ failure, kind, info, masters, errors }: AskedNode, address: string): void {
  const refuse = (reason: string, fix: string) => new EnvironmentError(`error: ${reason}\nFix: ${fix}`);
  if (refusedLogin({ failure }))
    throw refuse(`${address} refused the login: ${failure}`, `${capitalizeAdvice(LOGIN_ADVICE)}.`);
  if (failure !== undefined) {
    const hint =
      START_HINTS.find(([pattern]) => pattern.test(failure))?.[1] ??
      'Check the host and the port, or name another Sentinel.';
    throw refuse(`cannot ask ${address}: ${failure}`, hint);
  }
  if (kind === 'server')
    throw refuse(
      `${address} is a ${info.role === 'slave' ? 'replica' : 'master'}, not a Sentinel, and a server does not know its Sentinels`,
      'Name a Sentinel. Its port is 26379 by default. For this server alone, pipe redis-cli INFO into sentinelsim explain -',
    );
  if (masters.some(({ master }) => parseEndpoint(addressIn(master) ?? '') !== null)) return;
  const [error] = errors;
  throw error === undefined
    ? refuse(
        `the Sentinel ${address} monitors no master`,
        `Name another Sentinel, or run ${withNames(stepsText(START_MONITORING))} that monitors none.`,
      )
    : refuse(
        `the Sentinel ${address} refuses ${error.command}: ${error.text}`,
        'Give the user the ACL rule of docs/incidents.md.',
      );
}

/**
 * Takes a snapshot. It has no passwords. A node that gives no reply has a `failure`.
 * @throws EnvironmentError if the first Sentinel cannot be asked.
 */
export async function askCluster(options: SnapshotConnectionOptions): Promise<LiveState> {
  const takenAt = new Date().toISOString().replace(/\.\d+/, '');
  const start = formatEndpoint(options.start);
  // A loopback address in the URL is already the end of a tunnel.
  const route = leadsBack(options.start.host) ? options.start : routeTo(start, options)!;
  const answer = await askNode(route, 'sentinel', options);
  checkStart(answer, start);
  // The URL may name a tunnel or a load balancer, so the address of the first Sentinel comes from the others.
  const nodes: NodeState[] = [{ ...answer, name: start, addresses: [] }];
  const names = new Set(answer.masters.map(({ name }) => name));
  const asked = new Set<string>();
  const waiting = () => {
    const all = nodes.flatMap(mentionsBy).filter(({ address }) => !asked.has(address));
    return [...new Map(all.reverse().map((each) => [each.address, each])).values()].reverse();
  };
  for (let next = waiting(); next.length > 0 && asked.size < LIMITS.snapshotNodes; next = waiting()) {
    const batch = next.slice(0, Math.min(PARALLEL_CONNECTIONS, LIMITS.snapshotNodes - asked.size));
    for (const { address } of batch) asked.add(address);
    const answers = await Promise.all(batch.map((mention) => visit(mention, names, options)));
    for (const [index, each] of answers.entries()) addNode(nodes, each, batch[index]!);
  }
  const left = waiting().length;
  const [[first, ...others], workload] = await Promise.all([
    withLag(nodes, options),
    measureWorkload(nodes, (node) => askInfo(node, options)),
  ]);
  const addresses = first!.addresses.length > 0 ? first!.addresses : [start];
  return {
    takenAt,
    workload,
    nodes: withPlaceholders([{ ...first!, name: addresses[0]!, addresses }, ...others]),
    assumptions: [
      ...(left === 0
        ? []
        : [
            `${formatNumber(left)} nodes beyond the first ${LIMITS.snapshotNodes} were not asked, and are left out`,
          ]),
      ...(first!.addresses.length > 0
        ? []
        : [`no other Sentinel lists ${start}, so this is taken for its address`]),
    ],
  };
}

/** Whether another Sentinel's entry stands for the first Sentinel, whose own address is not known yet. */
function isEntryOf(first: NodeState, { address, kind, entry }: AddressMention): boolean {
  if (kind !== 'sentinel' || first.addresses.length > 0) return false;
  if (first.info.sentinel_id !== undefined) return first.info.sentinel_id === entry?.runid;
  // Before Redis 6.2 a Sentinel does not tell its ID, but it is the only running one that it does not list.
  return !hasFlag(entry!, 's_down') && !mentionsBy(first).some((each) => each.address === address);
}

/** One process can have several addresses. */
function addNode(nodes: NodeState[], answer: AskedNode, mention: AddressMention): void {
  const { address } = mention;
  const index = nodes.findIndex((node, place) =>
    answer.failure === undefined
      ? node.info.run_id !== undefined && node.info.run_id === answer.info.run_id
      : place === 0 && isEntryOf(node, mention),
  );
  if (index < 0) nodes.push({ ...answer, name: address, addresses: [address] });
  else nodes[index] = { ...nodes[index]!, addresses: [...nodes[index]!.addresses, address] };
}

async function askInfo({ addresses }: NodeState, options: SnapshotConnectionOptions): Promise<Fields> {
  return (await askNode(routeTo(addresses[0]!, options)!, 'server', options, true)).info;
}

/** Nodes are not asked at one instant, so a replica that seems behind is asked again. */
async function withLag(
  nodes: readonly NodeState[],
  options: SnapshotConnectionOptions,
): Promise<NodeState[]> {
  const lackingBytes = (info: Fields) => {
    const master = nodes.find(
      (each) =>
        each.info.role === 'master' &&
        info.master_replid !== undefined &&
        each.info.master_replid === info.master_replid,
    );
    const [written, applied] = [
      numberIn(master?.info ?? null, 'master_repl_offset'),
      numberIn(info, 'slave_repl_offset'),
    ];
    return written === null || applied === null || info.master_link_status !== 'up' ? 0 : written - applied;
  };
  return Promise.all(
    nodes.map(async (node) => {
      if (lackingBytes(node.info) <= 0) return node;
      await sleep(LAG_MS);
      const bytes = lackingBytes(await askInfo(node, options));
      return bytes > 0 ? { ...node, lag: { bytes, afterMs: LAG_MS } } : node;
    }),
  );
}

/** Equal passwords get equal placeholders, so that the analysis can compare them. */
function withPlaceholders(nodes: readonly NodeState[]): NodeState[] {
  const secrets = [
    ...new Set(nodes.flatMap(({ config }) => SECRET_SETTINGS.flatMap((key) => config?.[key] || []))),
  ];
  const hide = ([key, value]: [string, string]) => [
    key,
    SECRET_SETTINGS.includes(key) && value !== '' ? `secret-${secrets.indexOf(value) + 1}` : value,
  ];
  return nodes.map((node) => ({
    ...node,
    config: node.config && Object.fromEntries(Object.entries(node.config).map(hide)),
  }));
}

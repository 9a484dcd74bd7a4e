/** Finds the Compose keys of nodes that are not checked, leaving out values that are known to be harmless. */

import { lookUp } from '../../../models/lookUp.ts';
import { addNotChecked, whyNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownKey } from '../../util/text/shownWords.ts';
import { COMPOSE_COVERAGE } from './composeCoverage.ts';
import type { ComposeProject } from './composeProject.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { memoryLimit, parseSizeBytes } from './parser/memoryLimit.ts';
import { isPinnedToMachine, placementKey } from './parser/swarm.ts';
import { textOf } from './parser/yamlNodes.ts';

export interface ServiceFacts {
  readonly project: ComposeProject;
  readonly origin: NodeOrigin;
  /** The containers of the other nodes of its kind. */
  readonly peers: readonly NodeOrigin[];
  readonly hasDeclaredHosts: boolean;
}

type IsHarmless = (value: YamlNode, facts: ServiceFacts) => boolean;

const MIN_MEMORY_BYTES = 32 * 1_048_576;
const MIN_CPUS = 0.1;
const MAX_CPUS = 48;
const MIN_THREADS = 50;
const MIN_OPEN_FILES = 1024;

/** The items of a list, or the entries of a mapping as `key=value`. */
function textsOf(node: YamlNode | undefined): string[] {
  if (node?.kind !== 'mapping') return itemsOf(node).map(textOf);
  return entriesOf(node).map(([key, { value }]) => `${key}=${textOf(value)}`);
}

const allMatch =
  (pattern: RegExp): IsHarmless =>
  (value) =>
    textsOf(value).every((text) => pattern.test(text));

/** A negative limit is none. */
const atLeast =
  (min: number): IsHarmless =>
  (value) =>
    textsOf(value)
      .map((text) => Number(text.split('=').at(-1)))
      .every((limit) => limit < 0 || limit >= min);

const unsetOrAtLeast =
  (min: number): IsHarmless =>
  (value, facts) =>
    textOf(value) === '0' || atLeast(min)(value, facts);

const isUsualCpuLimit: IsHarmless = (value, facts) =>
  unsetOrAtLeast(MIN_CPUS)(value, facts) && Number(textOf(value)) <= MAX_CPUS;

const ulimitOfAtLeast =
  (min: number): IsHarmless =>
  (value, facts) => {
    const [soft = 0, hard = 0] = ['soft', 'hard'].map((key) => Number(textOf(child(value, key))));
    return atLeast(min)(value, facts) && (hard < 0 || soft <= hard);
  };

const limitBytesOf = ({ instance }: NodeOrigin): number =>
  memoryLimit(instance.service)?.bytes ?? Number.POSITIVE_INFINITY;

const isWithinMemoryLimit: IsHarmless = (value, { origin }) =>
  parseSizeBytes(textOf(value)) <= limitBytesOf(origin);

/** The memory account leaves out start scripts, health checks and Sentinels, which matter only under a tiny limit. */
const hasEnoughMemory: IsHarmless = (_, { origin }) => limitBytesOf(origin) >= MIN_MEMORY_BYTES;

/** The names of linux/capability.h. */
const CAPABILITIES =
  `ALL CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE
  NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT
  SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP
  MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`.split(
    /\s+/,
  );

const capabilitiesIn = (list: YamlNode | undefined): string[] =>
  textsOf(list).map((text) => text.toUpperCase().replace(/^CAP_(?!ALL)/, ''));
const areKnownCapabilities = (list: YamlNode): boolean =>
  capabilitiesIn(list).every((name) => CAPABILITIES.includes(name));

/** An entry point that starts as root needs these to hand the data folder and the process to the server's user. */
const keepsCapabilities: IsHarmless = (value, { origin: { container, instance, server } }) => {
  const has = (list: YamlNode | undefined, name: string) =>
    capabilitiesIn(list).some((each) => each === 'ALL' || each === name);
  const needed = !container.call.isRoot
    ? []
    : server.isRoot
      ? ['DAC_OVERRIDE']
      : ['CHOWN', 'SETUID', 'SETGID'];
  return needed.every((name) => !has(value, name) || has(child(instance.service.yaml, 'cap_add'), name));
};

const isOnOwnHost: IsHarmless = (_, { origin, peers, hasDeclaredHosts }) => {
  const { yaml } = origin.instance.service;
  const isShared = peers.some(({ instance }) => placementKey(instance.service.yaml) === placementKey(yaml));
  return hasDeclaredHosts || !isPinnedToMachine(yaml) || !isShared;
};

const HARMLESS: Readonly<Record<string, IsHarmless>> = {
  mem_limit: hasEnoughMemory,
  'deploy.resources.limits.memory': hasEnoughMemory,
  mem_reservation: isWithinMemoryLimit,
  'deploy.resources.reservations.memory': isWithinMemoryLimit,
  memswap_limit: (value, { origin }) => {
    const bytes = parseSizeBytes(textOf(value));
    return bytes <= 0 || bytes >= limitBytesOf(origin);
  },
  oom_kill_disable: (value, { origin }) => textOf(value) === 'false' || limitBytesOf(origin) === Infinity,
  platform: allMatch(/^(?!windows|darwin|wasi)/),
  cpus: isUsualCpuLimit,
  'deploy.resources.limits.cpus': isUsualCpuLimit,
  pids_limit: unsetOrAtLeast(MIN_THREADS),
  'deploy.resources.limits.pids': unsetOrAtLeast(MIN_THREADS),
  'ulimits.nproc': ulimitOfAtLeast(MIN_THREADS),
  'ulimits.nofile': ulimitOfAtLeast(MIN_OPEN_FILES),
  cap_add: areKnownCapabilities,
  cap_drop: (value, facts) => areKnownCapabilities(value) && keepsCapabilities(value, facts),
  group_add: allMatch(/^(?:\d+|root)$/),
  ipc: allMatch(/^(?:private|shareable|host|none)$/),
  security_opt: allMatch(/^no-new-privileges|[:=](?:unconfined|disable)$/),
  sysctls: allMatch(
    /^net\.(?:(?:core\.somaxconn|ipv4\.tcp_max_syn_backlog)=\d{3,}|ipv4\.tcp_keepalive_\w+=\d+)$/,
  ),
  logging: (value) => /^(?:json-file|local|journald|none|)$/.test(textOf(child(value, 'driver'))),
  runtime: allMatch(/^runc$/),
  isolation: allMatch(/^default$/),
  'deploy.mode': allMatch(/^(?:replicated|global)$/),
  stop_signal: allMatch(/^(?:(?:SIG)?TERM|15)$/i),
  'deploy.placement.constraints': isOnOwnHost,
  'deploy.placement.preferences': (value) =>
    !itemsOf(value).some((each) =>
      /zone|\baz\b|data.?cent|\bdc\b|region/i.test(textOf(child(each, 'spread'))),
    ),
  'network.driver': allMatch(/^(?:bridge|overlay|host|macvlan|ipvlan)$/),
  'network.driver_opts': allMatch(
    /^(?:parent|encrypted|com\.docker\.network\.bridge\.name)=|\.enable_icc=true$/,
  ),
  'network.enable_ipv4': allMatch(/^true$/),
  'network.enable_ipv6': allMatch(/^false$/),
  volumes_from: allMatch(/^[^:]+(?::rw)?$/),
  'volume.name': (value, { project }) =>
    [...project.volumeNames.values()].filter((name) => name === textOf(value)).length < 2,
  'volume.driver': allMatch(/^local$/),
  'volume.driver_opts': allMatch(/^(?:type=(?:none|bind)|o=(?:rw,)?bind(?:,rw)?|device=(?!\/dev\/).*)$/),
  'mount.type': allMatch(/^(?:bind|volume|tmpfs)$/),
  'mount.volume': allMatch(/^nocopy=false$/),
  'mount.target': (value) =>
    !/^\/(?:etc(?:\/(?:hosts|resolv\.conf|nsswitch\.conf|passwd))?|(?:usr\/(?:local\/)?)?(?:bin|lib)|usr(?:\/local)?|opt\/bitnami)\/?$/.test(
      textOf(value),
    ),
};

function reportKeys(
  node: YamlNode | undefined,
  prefix: string,
  facts: ServiceFacts,
  problems: Problems,
): void {
  for (const [key, { keyAt, value }] of entriesOf(node)) {
    const path = prefix + key;
    const isEmpty =
      value.kind === 'scalar' ? value.value === null || value.text === '' : textsOf(value).length === 0;
    if (key.startsWith('x-') || isEmpty) continue;
    const why = whyNotChecked(COMPOSE_COVERAGE, path);
    if (why === null || lookUp(HARMLESS, path)?.(value, facts)) continue;
    if ([...COMPOSE_COVERAGE.keys()].some((each) => each.startsWith(`${path}.`)))
      reportKeys(value, `${path}.`, facts, problems);
    else
      addNotChecked(
        problems,
        keyAt,
        shownKey(path),
        `${shownKey(path)} of ${facts.origin.instance.service.name}: ${why}`,
      );
  }
}

export function reportUncheckedKeys(facts: ServiceFacts, problems: Problems): void {
  const { yaml, networks, volumes, definitions } = facts.origin.instance.service;
  const report = (node: YamlNode | undefined, prefix: string) => reportKeys(node, prefix, facts, problems);
  report(yaml, '');
  for (const mount of itemsOf(child(yaml, 'volumes'))) report(mount, 'mount.');
  for (const [, { value }] of entriesOf(child(yaml, 'networks'))) report(value, 'attachment.');
  for (const name of volumes.values()) report(child(child(definitions, 'volumes'), name), 'volume.');
  for (const { network } of networks) report(child(child(definitions, 'networks'), network), 'network.');
}

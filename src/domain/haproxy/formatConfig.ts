/** Writes an HAProxy frontend as the lines of haproxy.cfg. */

import type {
  BackendConfig,
  CheckStep,
  Condition,
  HaproxyConfig,
  ServerConfig,
} from '../../../models/haproxy/config.ts';
import type { ProxyFrontend } from '../deployment/platforms/proxy.ts';
import { encodeRequest } from '../resp/encode.ts';

const time = (us: number) => `${us / 1000}ms`;
const timeout = (name: string, us: number | null) => (us === null ? [] : [`timeout ${name} ${time(us)}`]);
const when = (isSet: boolean, text: string) => (isSet ? [text] : []);

function escapeWord(text: string): string {
  return text
    .replace(/[\\ #"']/g, '\\$&')
    .replace(/\r/g, '\\r')
    .replace(/\n/g, '\\n')
    .replace(/\t/g, '\\t');
}

function formatStep(step: CheckStep): string {
  if (step.do === 'expect')
    return `tcp-check expect ${step.isNegated ? '! ' : ''}${step.isRegex ? 'rstring' : 'string'} ${escapeWord(step.text)}`;
  const isInline = step.words.every((word) => /^[^\s"']+$/.test(word));
  return `tcp-check send ${escapeWord(isInline ? `${step.words.join(' ')}\r\n` : encodeRequest(step.words))}`;
}

function formatServer(server: ServerConfig): string {
  return [
    `server ${server.name} ${server.host}:${server.port}`,
    ...when(server.isChecked, 'check'),
    ...when(server.transport !== undefined, 'ssl no-check-ssl'),
    ...when(server.checkTransport !== undefined, 'check-ssl'),
    ...when((server.transport ?? server.checkTransport) !== undefined, 'verify none'),
    ...when((server.transport ?? server.checkTransport) === 'tls', 'crt client.pem'),
    `inter ${time(server.interUs)} rise ${server.rise} fall ${server.fall}`,
    ...when(server.fastInterUs !== server.interUs, `fastinter ${time(server.fastInterUs)}`),
    ...when(server.downInterUs !== server.interUs, `downinter ${time(server.downInterUs)}`),
    ...when(server.isBackup, 'backup'),
    ...when(server.hasZeroWeight === true, 'weight 0'),
    ...when(server.closesSessionsWhenDown, 'on-marked-down shutdown-sessions'),
    ...when(server.closesBackupSessionsWhenUp, 'on-marked-up shutdown-backup-sessions'),
    ...when(server.hasResolvers, 'resolvers dns'),
    ...when(server.startsUnresolved, 'init-addr libc,none'),
  ].join(' ');
}

function formatCondition(condition: Condition): string {
  return 'server' in condition
    ? `{ srv_is_up(${condition.backend}/${condition.server}) }`
    : `{ nbsrv(${condition.backend}) ge ${condition.minServersUp} }`;
}

function formatBackend(backend: BackendConfig): string[] {
  return [
    `balance ${backend.balance}`,
    `retries ${backend.retries}`,
    ...when(backend.redispatches, 'option redispatch'),
    ...timeout('connect', backend.connectTimeoutUs),
    ...timeout('check', backend.checkTimeoutUs),
    ...when(backend.check.length > 0, 'option tcp-check'),
    ...backend.check.map(formatStep),
    ...backend.rules.map(
      ({ server, conditions }) => `use-server ${server} if ${conditions.map(formatCondition).join(' ')}`,
    ),
    ...backend.servers.map(formatServer),
  ];
}

function formatHaproxyConfig({ port, idleTimeoutUs, backends: [first, ...others] }: HaproxyConfig): string[] {
  return [
    `listen ${first!.name}`,
    `bind :${port}`,
    ...timeout('tunnel', idleTimeoutUs),
    ...formatBackend(first!),
    ...others.flatMap((backend) => [`backend ${backend.name}`, ...formatBackend(backend)]),
  ];
}

/** The value of `topology.proxies` in a scenario file. */
export function proxiesValue(proxies: readonly ProxyFrontend[]): Record<string, unknown> {
  const entries = proxies.map(({ name, config, endpoint, instances }) => [
    name,
    {
      config: formatHaproxyConfig(config),
      address: `${endpoint.host}:${endpoint.port}`,
      instances: Object.fromEntries(instances.map((instance) => [instance.name, instance.machine])),
    },
  ]);
  return Object.fromEntries(entries);
}

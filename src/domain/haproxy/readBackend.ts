/** Reads a `backend` or `listen` section of haproxy.cfg. */

import type { BackendConfig, CheckStep, Condition, ServerConfig } from '../../../models/haproxy/config.ts';
import { clientTransport } from '../../../models/tls.ts';
import { RequestReader } from '../resp/requestReader.ts';
import { CHECK_OPTIONS } from './keywords.ts';
import { type ParsedLine, parseLine } from './parseLine.ts';
import {
  type CfgLine,
  type HaproxySection,
  linesOf,
  splitAddress,
  timeoutUs,
  timeUs,
  UnsimulatedLine,
} from './sections.ts';

const REDIS_CHECK: readonly CheckStep[] = [
  { do: 'command', words: ['PING'] },
  { do: 'expect', text: '+PONG', isRegex: false, isNegated: false },
];
const DEFAULTS = { interUs: 2_000_000, rise: 2, fall: 3, retries: 3 };
/** A check must not run so often that a simulation never ends. */
const MIN_INTERVAL_US = 10_000;

/** The last line that sets one of the options, or turns it off. */
function lastOption(section: HaproxySection, names: readonly string[]): ParsedLine | undefined {
  return linesOf(section)
    .map(({ words }) => parseLine(words))
    .findLast(({ directive }) => names.some((name) => directive === `option ${name}`));
}

function readExpect({ words, at }: CfgLine): CheckStep {
  const { options } = parseLine(['tcp-check', ...words]);
  const match = options.find(({ name }) => /^!?r?string$/.test(name));
  if (match?.value === undefined) throw new UnsimulatedLine(at, 'this kind of tcp-check expect');
  const isRegex = match.name.endsWith('rstring');
  // A repeated group could make the search take exponential time.
  if (isRegex && !isSimpleRegex(match.value)) throw new UnsimulatedLine(at, 'this regular expression');
  return { do: 'expect', text: match.value, isRegex, isNegated: options.some(({ name }) => name[0] === '!') };
}

function isSimpleRegex(text: string): boolean {
  try {
    return !/\)[*+{]/.test(new RegExp(text).source);
  } catch {
    return false;
  }
}

function readCheck(section: HaproxySection): readonly CheckStep[] {
  const kind = lastOption(section, CHECK_OPTIONS)?.head.name;
  if (kind === undefined) return [];
  if (kind === 'redis-check') return REDIS_CHECK;
  if (kind !== 'tcp-check') throw new UnsimulatedLine(section.at, `option ${kind}`);
  const own = linesOf({ ...section, inherited: [] }, 'tcp-check');
  const rules = (own.length > 0 ? own : linesOf(section, 'tcp-check')).filter(
    ({ words }) => words[0] !== 'comment',
  );
  const reader = new RequestReader();
  return rules.flatMap((line, index): CheckStep[] => {
    const [action, text = ''] = line.words;
    if (action === 'send') return reader.read(text).map((words) => ({ do: 'command', words }));
    if (action === 'expect') return [readExpect(line)];
    if (action === 'connect' && index === 0) return [];
    throw new UnsimulatedLine(
      line.at,
      action === 'connect' ? 'a second connection in a check' : `tcp-check ${action}`,
    );
  });
}

/** Returns no server if it is disabled. */
function readServer(line: CfgLine, section: HaproxySection, frontendPort: number): ServerConfig | [] {
  const { at } = line;
  const [name = '', address = ''] = line.words;
  const earlier = linesOf(section, 'default-server').filter((each) => each.index < line.index);
  const options = [...earlier.map(({ words }) => words), line.words.slice(2)].flatMap(
    (words) => parseLine(['default-server', ...words]).options,
  );
  const setting = (keyword: string) => options.findLast((each) => each.name === keyword)?.value;
  const isOn = (on: string, off: string) =>
    options.findLast((each) => each.name === on || each.name === off)?.name === on;
  if (isOn('disabled', 'enabled')) return [];
  const interval = (keyword: string) => {
    const us = timeUs(setting(keyword));
    if (us !== null && us < MIN_INTERVAL_US) throw new UnsimulatedLine(at, `${keyword} below 10 ms`);
    return us;
  };
  const count = (keyword: 'rise' | 'fall') =>
    Number.parseInt(setting(keyword) ?? '', 10) || DEFAULTS[keyword];
  const { host, port } = splitAddress(address);
  if (setting('port') !== undefined && Number(setting('port')) !== port)
    throw new UnsimulatedLine(at, 'a check of another port');
  if (
    /(?:^|,)\d|^(?:last,)?none/.test(setting('init-addr') ?? '') &&
    setting('resolvers') === undefined &&
    !/^[\d.]+$/.test(host)
  )
    throw new UnsimulatedLine(at, 'this init-addr without resolvers');
  const interUs = interval('inter') ?? DEFAULTS.interUs;
  const transport = clientTransport(true, setting('crt') !== undefined);
  const usesTls = isOn('ssl', 'no-ssl');
  // An explicit `tcp-check connect` or check port does not inherit `ssl`.
  const connect = linesOf(section, 'tcp-check').find(({ words }) => words[0] === 'connect')?.words ?? [
    'default',
  ];
  const inherits = usesTls && setting('port') === undefined && !isOn('no-check-ssl', 'check-ssl');
  const checksWithTls =
    connect.includes('ssl') ||
    (connect.includes('default') && (inherits || isOn('check-ssl', 'no-check-ssl')));
  if ((usesTls || checksWithTls) && setting('verify') !== 'none' && setting('ca-file') === undefined)
    throw new UnsimulatedLine(at, 'TLS without ca-file or verify none, which HAProxy refuses by default');
  return {
    name,
    host,
    port: port ?? frontendPort,
    isChecked: isOn('check', 'no-check'),
    ...(usesTls && { transport }),
    ...(checksWithTls && { checkTransport: transport }),
    interUs,
    fastInterUs: interval('fastinter') ?? interUs,
    downInterUs: interval('downinter') ?? interUs,
    rise: count('rise'),
    fall: count('fall'),
    isBackup: isOn('backup', 'no-backup'),
    ...(setting('weight') === '0' && { hasZeroWeight: true }),
    closesSessionsWhenDown: setting('on-marked-down') === 'shutdown-sessions',
    closesBackupSessionsWhenUp: setting('on-marked-up') === 'shutdown-backup-sessions',
    hasResolvers: setting('resolvers') !== undefined,
    startsUnresolved: setting('init-addr')?.includes('none') ?? false,
  };
}

function readCondition(text: string, backend: string, { at }: CfgLine): Condition {
  const [, otherBackend, server] = /^srv_is_up\((?:(.+)\/)?(.+)\)$/.exec(text) ?? [];
  if (server !== undefined) return { backend: otherBackend ?? backend, server };
  const [, counted, operator, count] = /^nbsrv\((.+)\) (ge|gt) (\d+)$/.exec(text) ?? [];
  if (counted === undefined) throw new UnsimulatedLine(at, 'this condition of use-server');
  return { backend: counted, minServersUp: Number(count) + Number(operator === 'gt') };
}

function readRule(line: CfgLine, backend: string): BackendConfig['rules'][number] {
  const [server = '', ...rest] = line.words;
  const conditions = rest
    .join(' ')
    .replace(/^if \{ | \}$/g, '')
    .split(' } { ');
  return { server, conditions: conditions.map((text) => readCondition(text, backend, line)) };
}

function readBalance(section: HaproxySection): BackendConfig['balance'] {
  const line = linesOf(section, 'balance').at(-1);
  const algorithm = line?.words[0];
  if (algorithm === 'first' || algorithm === 'leastconn') return algorithm;
  if (
    line === undefined ||
    algorithm === undefined ||
    algorithm === 'roundrobin' ||
    algorithm === 'static-rr'
  )
    return 'roundrobin';
  throw new UnsimulatedLine(line.at, `balance ${algorithm}`);
}

export function readBackend(section: HaproxySection, frontendPort: number): BackendConfig {
  const redispatch = lastOption(section, ['redispatch']);
  const retries = Number.parseInt(linesOf(section, 'retries').at(-1)?.words[0] ?? '', 10);
  return {
    name: section.name,
    balance: readBalance(section),
    check: readCheck(section),
    connectTimeoutUs: timeoutUs(section, 'connect'),
    checkTimeoutUs: timeoutUs(section, 'check'),
    retries: retries >= 0 ? retries : DEFAULTS.retries,
    redispatches: redispatch !== undefined && !redispatch.isNegated && redispatch.args[0] !== '0',
    servers: linesOf(section, 'server').flatMap((line) => readServer(line, section, frontendPort)),
    rules: linesOf(section, 'use-server').map((line) => readRule(line, section.name)),
  };
}

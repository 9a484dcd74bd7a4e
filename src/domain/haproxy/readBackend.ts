/** Reads a `backend` or `listen` section of haproxy.cfg. */
import type { BackendConfig, CheckStep, Condition, ServerConfig } from '../../../models/haproxy/config.ts';
import { RequestReader } from '../resp/requestReader.ts';
import { type CfgLine, linesOf, parseTimeUs, type Section, timeoutUs, UnsimulatedLine } from './sections.ts';

const REDIS_CHECK: readonly CheckStep[] = [
  { do: 'command', words: ['PING'] },
  { do: 'expect', text: '+PONG', isRegex: false, isNegated: false },
];
const UNSIMULATED_OPTIONS = ['httpchk', 'external-check'];
const UNSIMULATED_SERVER_KEYWORDS = [
  'track',
  'agent-check',
  'observe',
  'addr',
  'send-proxy',
  'send-proxy-v2',
];
const DEFAULTS = { interUs: 2_000_000, rise: 2, fall: 3, retries: 3 };
/** A check must not run so often that a simulation never ends. */
const MIN_INTERVAL_US = 10_000;

function hasOption(section: Section, name: string): boolean {
  const all = [...section.inherited, ...section.lines];
  return (
    all.findLast(({ words }) => words.join(' ').replace(/^no /, '').startsWith(`option ${name}`))
      ?.words[0] === 'option'
  );
}

function readExpect({ words, at }: CfgLine): CheckStep {
  const index = words.findIndex((word) => word === 'string' || word === 'rstring');
  const text = words[index + 1];
  if (index < 0 || text === undefined) throw new UnsimulatedLine(at, 'this kind of tcp-check expect');
  const isRegex = words[index] === 'rstring';
  // A repeated group could make the search take exponential time.
  if (isRegex && !isSimpleRegex(text)) throw new UnsimulatedLine(at, 'this regular expression');
  return { do: 'expect', text, isRegex, isNegated: words[index - 1] === '!' };
}

function isSimpleRegex(text: string): boolean {
  try {
    return !/\)[*+{]/.test(new RegExp(text).source);
  } catch {
    return false;
  }
}

function readCheck(section: Section): readonly CheckStep[] {
  const option = UNSIMULATED_OPTIONS.find((name) => hasOption(section, name));
  if (option !== undefined) throw new UnsimulatedLine(section.at, `option ${option}`);
  if (!hasOption(section, 'tcp-check')) return hasOption(section, 'redis-check') ? REDIS_CHECK : [];
  const own = linesOf({ ...section, inherited: [] }, 'tcp-check');
  const rules = (own.length > 0 ? own : linesOf(section, 'tcp-check')).filter(
    ({ words }) => words[0] !== 'comment',
  );
  const reader = new RequestReader();
  return rules.flatMap((line, index): CheckStep[] => {
    const [action, text = ''] = line.words;
    if (action === 'send') return reader.read(text).map((words) => ({ do: 'command', words }));
    if (action === 'expect') return [readExpect(line)];
    if (action === 'connect' && index === 0 && !line.words.some((word) => /^(port|addr)$/.test(word)))
      return [];
    throw new UnsimulatedLine(
      line.at,
      action === 'connect' ? 'a check of another port' : `tcp-check ${action}`,
    );
  });
}

/** Splits `host:port`. The port is null if it is missing. */
export function splitAddress(address: string): { readonly host: string; readonly port: number | null } {
  const [, host = '', port] = /^(?:ipv[46]@)?(.*?)(?::(\d+))?$/.exec(address) ?? [];
  return { host, port: port === undefined ? null : Number(port) };
}

function readServer(line: CfgLine, section: Section, frontendPort: number): ServerConfig {
  const { at } = line;
  const [name = '', address = '', ...own] = line.words;
  const earlier = linesOf(section, 'default-server').filter((each) => each.index < line.index);
  const words = [...earlier.flatMap((each) => each.words), ...own];
  const setting = (keyword: string) =>
    words.includes(keyword) ? (words[words.lastIndexOf(keyword) + 1] ?? '') : undefined;
  const interval = (keyword: string) => {
    const us = words.includes(keyword) ? parseTimeUs(setting(keyword), at) : undefined;
    if (us !== undefined && us < MIN_INTERVAL_US) throw new UnsimulatedLine(at, `${keyword} below 10 ms`);
    return us;
  };
  const count = (keyword: 'rise' | 'fall') => Number(setting(keyword)) || DEFAULTS[keyword];
  const { host, port } = splitAddress(address);
  const keyword = UNSIMULATED_SERVER_KEYWORDS.find((each) => words.includes(each));
  if (keyword !== undefined) throw new UnsimulatedLine(at, `the server option ${keyword}`);
  if (words.includes('port') && Number(setting('port')) !== port)
    throw new UnsimulatedLine(at, 'a check of another port');
  const interUs = interval('inter') ?? DEFAULTS.interUs;
  return {
    name,
    host,
    port: port ?? frontendPort,
    isChecked: words.lastIndexOf('check') > words.lastIndexOf('no-check'),
    interUs,
    fastInterUs: interval('fastinter') ?? interUs,
    downInterUs: interval('downinter') ?? interUs,
    rise: count('rise'),
    fall: count('fall'),
    isBackup: words.includes('backup'),
    closesSessionsWhenDown: setting('on-marked-down') === 'shutdown-sessions',
    closesBackupSessionsWhenUp: setting('on-marked-up') === 'shutdown-backup-sessions',
    hasResolvers: words.includes('resolvers'),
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

function readBalance(section: Section): BackendConfig['balance'] {
  const line = linesOf(section, 'balance').at(-1);
  const algorithm = line?.words[0];
  if (algorithm === 'first' || algorithm === 'leastconn') return algorithm;
  if (line === undefined || algorithm === 'roundrobin' || algorithm === 'static-rr') return 'roundrobin';
  throw new UnsimulatedLine(line.at, `balance ${algorithm}`);
}

export function readBackend(section: Section, frontendPort: number): BackendConfig {
  const other = section.lines.find(({ words }) => /^(server-template|stick|\..*)$/.test(words[0]!));
  if (other !== undefined) throw new UnsimulatedLine(other.at, other.words[0]!);
  const retries = Number.parseInt(linesOf(section, 'retries').at(-1)?.words[0] ?? '', 10);
  return {
    name: section.name,
    balance: readBalance(section),
    check: readCheck(section),
    connectTimeoutUs: timeoutUs(section, 'connect'),
    checkTimeoutUs: timeoutUs(section, 'check'),
    retries: retries >= 0 ? retries : DEFAULTS.retries,
    redispatches: hasOption(section, 'redispatch'),
    servers: linesOf(section, 'server')
      .filter(({ words }) => !words.includes('disabled'))
      .map((line) => readServer(line, section, frontendPort)),
    rules: linesOf(section, 'use-server').map((line) => readRule(line, section.name)),
  };
}

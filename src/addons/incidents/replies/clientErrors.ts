/** Finds the errors of client libraries in an application's log or stack trace. Frameworks pass their text on. */

import type { ClientError, LineReference, LiveState } from '../../../domain/liveState/liveState.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { withoutArguments } from './commandArguments.ts';
import { isSourceCode } from './sourceCode.ts';

/** redis-py removes the code of an error reply, so these go by its words. Each has the code that Redis sends. */
const REPLIES: readonly (readonly [RegExp, string])[] = [
  [
    /without any password configured|Client sent AUTH, but no password is set|unknown command \W{0,2}AUTH\b/,
    'ERR AUTH without any password configured',
  ],
  [/\bNOAUTH\b|AuthenticationError\W+(?:Authentication required|HELLO must be called)/, 'NOAUTH'],
  [
    /\bWRONGPASS\b|invalid username-password pair|ERR invalid password|AuthenticationError\W+invalid password/,
    'WRONGPASS',
  ],
  [
    /can't write against a read only (?:replica|slave)|The previous master is now a slave|UNBLOCKED force unblock|Expected to connect to a master, but|Instance role mismatch|Command cannot be issued to a (?:replica|slave)/,
    'READONLY',
  ],
  [/command not allowed when used memory/, 'OOM'],
  [/\bMISCONF (?:Redis|Valkey|Errors)/, 'MISCONF'],
  [/Not enough good (?:replicas|slaves) to write/, 'NOREPLICAS'],
  [/is loading the dataset in memory/, 'LOADING'],
  [/is running in protected mode/, 'DENIED'],
  [/max number of clients reached/, 'ERR max number of clients'],
  [/is busy running a script/, 'BUSY'],
  [/Link with MASTER is down/, 'MASTERDOWN'],
  [/\bNOPERM\b|has no permissions to (?:run|access)/, 'NOPERM'],
  [/unknown command \W{0,2}sentinel/i, 'ERR unknown command SENTINEL'],
  [
    /unknown command \W{0,2}(?:set|get|select|setex|brpop|lpush|eval|evalsha|multi|exists|hset|del)\b/i,
    'ERR unknown data command',
  ],
];

type ErrorPattern = readonly [ClientError['kind'], RegExp];

/** Messages that only a Redis client writes. The group `name` is the name of the master. No other group is shown. */
const OWN_FORMS: readonly ErrorPattern[] = [
  // Jedis, and Sentinel's own reply
  [
    'unknown-name',
    /Can connect to sentinel, but (?<name>[^\s@]+) seems to be not monitored|No such master with that name/i,
  ],
  // go-redis
  [
    'unknown-name',
    /GetMasterAddrByName (.*?)(?:master|name)=\W{0,2}(?<name>[\w.-]+)\W{0,3} failed: redis: nil/,
  ],
  [
    'no-master',
    /GetMasterAddrByName (.*?)(?:master|name)=\W{0,2}(?<name>[\w.-]+)\W{0,3} failed: (?:NOAUTH|WRONGPASS)/,
  ],
  // redis-py, with Celery
  [
    'no-master',
    /No master found for (?:[^\w%{]{0,2}(?!None\b)(?<name>[\w.-]+))?|MasterNotFoundError(?!.*No master found)/,
  ],
  [
    'no-replica',
    /No slave found for (?:[^\w%{]{0,2}(?!None\b)(?<name>[\w.-]+))?|SlaveNotFoundError(?!.*No slave found)/,
  ],
  // Redisson
  [
    'no-peers',
    /SENTINEL SENTINELS command returns (?:less than|empty result)|At least two sentinels should be defined/,
  ],
  ['unknown-name', /Master node is undefined! SENTINEL/],
  ['no-sentinel', /Unable to connect to Redis sentinel servers/],
  // StackExchange.Redis
  ['no-master', /Sentinel: Failed connecting to configured (?:primary|master) for service: (?<name>[\w.-]+)/],
  ['no-connection', /\bUnableToConnect on (\S*@)?[^\s@]+:\d+/],
  // redis-client; node-redis
  [
    'no-master',
    /Couldn't locate a (?:master|replica) for role: (?<name>[\w.-]+)|no valid master node|Master Node Not Enumerated/,
  ],
  // ioredis, go-redis and Lettuce say this for an unknown name too.
  [
    'no-master',
    /all sentinels (?:specified in configuration )?are unreachable|Cannot provide redisAddress using sentinel(?: for masterId \W?(?<name>[\w.-]*\w))?/i,
  ],
  // Jedis; Lettuce; redis-client; node-redis
  ['no-sentinel', /All sentinels down, cannot determine where is (?<name>[^\s@]+) master/],

  ['no-sentinel', /Cannot connect (?:to a )?Redis Sentinel/],
  [
    'no-sentinel',
    /[Nn]o sentinels available|No sentinel server available|None of the sentinels are available|[Cc]ouldn't connect to any sentinel/,
  ],
  [
    'timeout',
    /RedisCommandTimeoutException|Redis command timed out|Reached the max retries per request limit|Redis(?:Response)?TimeoutException/,
  ],
  // Spring, Jedis and StackExchange.Redis put the reason in a nested exception.
  [
    'no-reason',
    /Unable to connect to Redis(?! server:| sentinel)|Cannot get Jedis connection|Could not get a resource from the pool|It was not possible to connect to the redis server|No connection (?:\(requires writable[^)]*\) )?is (?:active\/)?available|Connection to Redis never succeeded|because no connection became available/,
  ],
];

/** Messages that the client of any service could write. */
const GENERAL_FORMS: readonly ErrorPattern[] = [
  [
    'unresolved',
    /UnknownHostException|\b(?:ENOTFOUND|EAI_AGAIN)\b|no such host|Name or service not known|Name does not resolve|nodename nor servname|failure in name resolution/,
  ],
  [
    'tls',
    /SSLHandshakeException|CERTIFICATE_VERIFY_FAILED|WRONG_VERSION_NUMBER|wrong version number|NotSslRecordException|\bx509: |\btls: first record/,
  ],
  [
    'no-connection',
    /\b(?:ECONNREFUSED|EHOSTUNREACH|ENETUNREACH)\b|connect ETIMEDOUT|ConnectionTimeoutError|Error \d+ connecting to|Timeout connecting to server|Connection refused|No route to host|connect(?:ion)? timed out|\bdial tcp |(?:Unable|Failed) to connect to (\S*@)?[^\s@]+:\d+|Failed connecting to host|CannotConnectError|Error connecting to Redis on|Unable to connect to Redis server:|Failed to connect to any host/i,
  ],
  [
    'timeout',
    /Timeout reading from|Read timed out|ReadTimeoutError|\bread tcp (.*) ?i\/o timeout|Command timed out/,
  ],
  [
    'closed',
    /Connection closed by server|Connection reset|\bECONNRESET\b|\bEPIPE\b|Broken pipe|Unexpected end of stream|Socket closed unexpectedly|Connection lost|Connection closed prematurely|\bEOFError\b|: EOF\b/,
  ],
];

const OF_REDIS = /redis|valkey|jedis|lettuce|sentinel|kombu|sidekiq|bullmq|:2?63[78]\d\b/i;
const IS_ERROR =
  /error|exception|fail|\berr\b|fatal|panic|warn|cannot|unable|\bdial tcp |refused|time(?:d ?)?out|unreach/i;
/** A field of a record whose value begins with the code of an error reply. */
const REPLY_FIELD = /\w\\?["']?: ?\\?["'][A-Z]{3,} /;
/** Frames of Jedis, Lettuce and redis-py that show that an error arose while they asked a Sentinel. */
const LOOKUP_FRAME =
  /^at (.*)(?:\.initSentinels|\.sentinelGetMasterAddrByName|connectSentinel)|^File (.*) in sentinel_masters$/;
/** Frames and settings of a client that asks Sentinel. */
const SENTINEL_CLIENT =
  /sentinel\.py|sentinel_config\.rb|sentinel:\/\/|\bsentinels["']? ?[:=]|useSentinelServers|\.master_for\(|redis\.sentinel\.|\bSentinel\(\[|JedisSentinelPool|RedisSentinelConfiguration|NewFailoverClient|FailoverError|sentinel\.go|SentinelConnector|The previous master is now/;
/** How go-redis, ioredis, Jedis, Redisson, node-redis and applications log the address that Sentinel gave. */
const MASTER_GIVEN =
  /new master|resolved:? \S+ from sentinel|master (?:running |is )?at\b|master:? \S+ added|master[_ ]?change|get[-_]?master[-_]?addr(?!.*fail)|(?:discovered|found|current) (?:redis )?master|sentinel\W+(?:return|gave|report|says|resolved|master addr)/i;
/** Settings with one address. With Sentinel, redis-py turns its ReadOnlyError into another error. */
const DIRECT_CLIENT =
  /\brediss?:\/\/|\bRedis\((?:host|['"\d]|\{ ?host)|redis[._]host\b|new JedisPool\(|redis\.NewClient\(|^redis\.exceptions\.ReadOnlyError/i;
/** Python and Ruby give timeouts in seconds, Node.js in milliseconds. */
const SHORT_TIMEOUT =
  /\b(?:socket_|connect_|read_){1,2}timeout['"]? ?[=:] ?0?\.\d+|\b(?:connect|command|sentinelCommand)Timeout['"]? ?[=:] ?[1-9]\d{1,2}(?=[,}]| \}|$)/;
/** How settings, calls and URLs name the master. In code, only a quoted word is no variable. */
const NAME_SETTINGS: readonly RegExp[] = [
  /(?:master_?(?:name|set|id)|sentinel_?(?:master|service|name))["']? ?(?:=>|[:=(]) ?["']([\w.-]+)["']/i,
  /(?:\.(?:master_for|slave_for|discover_master|discover_slaves)|JedisSentinelPool)\(["']([\w.-]+)["']/,
  /(?:redis\.sentinel\.master|SENTINEL_MASTER(?:_NAME)?|REDIS_MASTER_NAME) ?[:=] ?([\w-]+)$/,
  /(?:sentinelMasterId=|,serviceName=|-sentinel:\/\/[^\s#]{1,500}#)([\w.-]*\w)/,
];
/** These keys mean the master only near a list of Sentinels. */
const NAME_KEY = /\bname["']?: ?["']([\w.-]+)["']|^master: ?["']?([\w-]+)["']?$/;
const SENTINELS_KEY = /\bsentinels["']?: ?\[|^sentinel:$/;
const OPTIONS_LINES = 8;
const ADDRESS = /((?:\d{1,3}\.){3}\d{1,3}|\b[a-z][\w.-]*)(?:\/<unresolved>)?:(\d{4,5})\b/gi;
const SOURCE_FILE = /\.(?:[cm]?[jt]s|py|go|java|rb|kt|cs)$/;
/** The lines of one stack trace, with its causes. */
const TRACE_LINES = 80;
const MAX_ERRORS = 200;
const MAX_LINE_LENGTH = 2000;

function addressIn(whole: string): string | undefined {
  // Celery names its first Sentinel, whichever node has failed.
  const text = whole.replace(/sentinel:\/\/\S+|:\/\/\S*@/g, ' ');
  const named = /(?:host\W{1,4}|\(')([\w.-]+)['"]?, ?(?:\W?port\W{1,4})?(\d{4,5})\b/.exec(text);
  const [, host, port] =
    named ?? [...text.matchAll(ADDRESS)].findLast(([, name]) => !SOURCE_FILE.test(name!)) ?? [];
  return host && `${host}:${port}`;
}

const PHRASES: readonly RegExp[] = [
  ...REPLIES.map(([pattern]) => pattern),
  ...[...OWN_FORMS, ...GENERAL_FORMS].map(([, pattern]) => pattern),
  LOOKUP_FRAME,
  /\b(?:READONLY(?: You)?|OOM|NOREPLICAS|LOADING|DENIED|BUSY|MASTERDOWN|Authentication required)\b/,
].map(({ source, flags }) => new RegExp(source, `${flags}g`));

function withoutWildcards(phrase: string, match: RegExpExecArray): string {
  const free: string | undefined = match.slice(1).find((group) => group && group !== match.groups?.name);
  return free === undefined ? phrase : phrase.replace(free.trim(), OMITTED);
}

/** The recognised phrases of a line. The rest may hold the arguments of a command, and so a password. */
function phrasesIn(text: string): string {
  const matches = PHRASES.flatMap((pattern) => [...text.matchAll(pattern)]).sort((a, b) => a.index - b.index);
  let quote = '';
  let end = matches[0]!.index;
  for (const match of matches) {
    const { index, 0: phrase } = match;
    const gap = text.slice(end, index);
    quote +=
      (/^\W{0,3}$/.test(gap) ? gap : ' … ') + withoutWildcards(phrase.slice(Math.max(0, end - index)), match);
    end = Math.max(end, index + phrase.length);
  }
  const closingQuote = /^['`]/.exec(text.slice(end))?.[0] ?? '';
  return (quote + closingQuote).trim();
}

export class ClientErrorReader {
  readonly errors: ClientError[] = [];
  mode: LiveState['clientMode'];
  shortTimeout: LiveState['shortTimeout'];
  /** The last file that showed how the client connects. */
  settingsFile: string | undefined;
  /** The master names in the settings of the application. */
  private readonly masterNames = new Map<string, LineReference>();
  private sentinelsKey: LineReference | undefined;
  private givenMaster: (LineReference & { readonly address: string }) | undefined;
  private readonly seen = new Set<string>();
  private lastOfRedis: { readonly file: string; readonly line: number } | null = null;

  private readMasterName(text: string, file: string, line: number): void {
    if (/^(?:#|\/\/)/.test(text)) return;
    if (SENTINELS_KEY.test(text)) this.sentinelsKey = { file, line };
    const isNear = this.sentinelsKey?.file === file && line - this.sentinelsKey.line < OPTIONS_LINES;
    for (const pattern of isNear ? [...NAME_SETTINGS, NAME_KEY] : NAME_SETTINGS) {
      const name = pattern.exec(text)?.slice(1).join('');
      if (name === undefined) continue;
      this.masterNames.set(name, { file, line });
      this.settingsFile = file;
    }
  }

  /** The errors. A failed lookup that names no master gets the name in the settings, if they have just one. */
  namedErrors(): ClientError[] {
    const [only, other] = this.masterNames;
    if (only === undefined || other !== undefined || this.errors.some(({ name }) => name)) return this.errors;
    const [name, namedAt] = only;
    return this.errors.map((error) =>
      /^(?:no-master|no-replica|unknown-name)$/.test(error.kind) ? { ...error, name, namedAt } : error,
    );
  }

  /** Whether the line is an error of a Redis client. Of errors that repeat, the first is kept. */
  read(whole: string, file: string, line: number): boolean {
    const text = withoutArguments(whole).slice(0, MAX_LINE_LENGTH).replaceAll("\\'", "'");
    const { lastOfRedis } = this;
    const isCause =
      /^Caused by: /.test(text) && lastOfRedis?.file === file && line - lastOfRedis.line < TRACE_LINES;
    const given = this.givenMaster?.file === file ? this.givenMaster : undefined;
    const isOfRedis = OF_REDIS.test(text) || isCause || (given !== undefined && text.includes(given.address));
    if (SENTINEL_CLIENT.test(text)) this.mode = 'sentinel';
    else if (DIRECT_CLIENT.test(text)) this.mode ??= 'address';
    this.readMasterName(text, file, line);
    const setting = SHORT_TIMEOUT.exec(text)?.[0];
    if (setting !== undefined) this.shortTimeout ??= { setting, file, line };
    if (setting !== undefined || SENTINEL_CLIENT.test(text) || DIRECT_CLIENT.test(text))
      this.settingsFile = file;
    if (isSourceCode(text) && !LOOKUP_FRAME.test(text)) return false;
    if (isOfRedis && IS_ERROR.test(text)) this.lastOfRedis = { file, line };
    const forms: ErrorPattern[] = [
      ['no-master', LOOKUP_FRAME],
      ...OWN_FORMS,
      ...(isOfRedis && IS_ERROR.test(text) ? GENERAL_FORMS : []),
    ];
    const mayHaveReply = IS_ERROR.test(text) || REPLY_FIELD.test(text);
    const found = [
      ...REPLIES.filter(([pattern]) => mayHaveReply && pattern.test(text))
        .slice(0, 1)
        .map(([, reply]) => ({ kind: 'reply' as const, reply, name: undefined })),
      ...forms.flatMap(([kind, pattern]) => {
        const match = pattern.exec(text);
        return match === null ? [] : [{ kind, reply: '', name: match.groups?.name }];
      }),
    ];
    const announced =
      found.length === 0 &&
      isOfRedis &&
      MASTER_GIVEN.test(text) &&
      addressIn(text.replace(/ from sentinel .*/i, ''));
    if (announced) this.givenMaster = { address: announced, file, line };
    // Node.js names no address when a connection times out.
    const address =
      addressIn(text) ?? (/connect ETIMEDOUT|ConnectionTimeoutError/.test(text) ? given?.address : undefined);
    const givenAt = given !== undefined && given.address === address ? given.line : undefined;
    const isFromSentinel =
      givenAt === undefined &&
      /sentinel(?!:\/\/|ManagedConnection|ConnectionPool)|GetMasterAddr|No master found/i.test(text);
    for (const each of found) {
      const key = `${file} ${each.kind} ${each.reply} ${address} ${each.name}`;
      if (this.seen.has(key) || this.errors.length === MAX_ERRORS) continue;
      this.seen.add(key);
      this.errors.push({
        ...each,
        address,
        isFromSentinel,
        ...(givenAt && { givenAt }),
        text: phrasesIn(text),
        isCause: text.startsWith('Caused by'),
        namesNetwork: /refused|time(?:d ?)?out|unreach|route|Error \d+ /i.test(text),
        namesCertificate: /certificate|x509|PKIX/i.test(text),
        file,
        line,
      });
    }
    return found.length > 0;
  }
}

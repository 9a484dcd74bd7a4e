/** go-redis: how it is detected, and the advice for it. */
import type { LibraryOptionValues, LibraryProfile } from '../libraryProfile.ts';
import { HOSTS, multilineItems } from './snippetParts.ts';

/** The versions in test/conformance/fixtures. */
const RECORDED = ['9.17', '9.22'];

const GO_UNITS: Readonly<Record<string, string>> = {
  us: 'time.Microsecond',
  ms: 'time.Millisecond',
  s: 'time.Second',
  m: 'time.Minute',
  h: 'time.Hour',
};

function goValue(value: unknown): string {
  const [, amount, unit] = /^([\d.]+)([a-z]+)$/.exec(String(value)) ?? [];
  if (amount === undefined) return String(value);
  return amount === '1' ? GO_UNITS[unit!]! : `${amount} * ${GO_UNITS[unit!]}`;
}

function goFields(options: LibraryOptionValues): string[] {
  return Object.entries(options).map(([name, value]) => `${name}: ${goValue(value)}`);
}

export const goRedis: LibraryProfile = {
  ecosystem: 'go',
  packages: ['github.com/redis/go-redis', 'github.com/go-redis/redis'],
  advice: (version) => ({
    candidates: [{ DialTimeout: '1s' }, { DialTimeout: '1s', ReadTimeout: '1s' }],
    isSticky: false,
    evidence: RECORDED.includes(version) ? 'recorded' : 'read from source',
  }),
  format: goFields,
  language: 'go',
  limit:
    'go-redis listens to one Sentinel. If that one goes down with the master, write downtime can exceed 30 s even with DialTimeout.',
  caution: `go-redis subscribes to one Sentinel. If that one goes down with the master, go-redis retries it until \`PoolSize\` dials have failed
(122 s recorded on two cores; longer with more). A shorter \`DialTimeout\` helps. With many goroutines or \`MinIdleConns\`, a crash takes up to 1 s
longer. \`MinIdleConns\` shortens a partition's downtime to 6 to 8 s.`,
  snippet: (options) => `import "github.com/redis/go-redis/v9"

client := redis.NewFailoverClient(&redis.FailoverOptions{
\tMasterName:    "mymaster",
\tSentinelAddrs: []string{${HOSTS.map((host) => `"${host}:26379"`).join(', ')}},${multilineItems(goFields(options), '\t')}
})`,
  costs: {
    DialTimeout: "`DialTimeout` also limits the wait for a Sentinel's reply.",
    ReadTimeout: '`ReadTimeout` resends the command on another connection.',
  },
};

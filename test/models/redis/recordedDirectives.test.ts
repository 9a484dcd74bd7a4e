/**
 * One directive as recorded from redis-server 7.0.15 without a configuration file: its `CONFIG GET` value,
 * whether it is hidden from globs, and the outcome of a few test values. The values were passed to CONFIG
 * SET, or on the command line if CONFIG SET rejects the directive (`set` then holds the error). `accepted`
 * maps a value to what CONFIG GET shows afterwards.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { getDirectives, lacksDirective, setDirective } from '../../../models/redis/config/directives.ts';
import { DEFAULT_TRAITS } from '../../../models/serverTraits.ts';
import { RedisLab } from '../../support/redisLab.ts';

interface RecordedDirective {
  readonly value: string;
  readonly hidden?: boolean;
  readonly set?: string;
  readonly accepted: Readonly<Record<string, string>>;
  readonly refused: Readonly<Record<string, readonly string[]>>;
}

const recorded = JSON.parse(
  readFileSync(new URL('./fixtures/directives.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, RecordedDirective>>;
const entries = Object.entries(recorded);
const visible = entries.filter(([, { hidden }]) => hidden !== true);

/** Errors that depend on the machine rather than on the value. */
const MACHINE_DEPENDENT_ERRORS = [
  'Failed to bind to specified addresses.',
  'No such file or directory',
  "Can't open the log file: No such file or directory",
  'Unable to update TLS configuration. Check server logs.',
  'Active defragmentation cannot be enabled: it requires a Redis server compiled with a modified Jemalloc like the one shipped by default with the Redis source distribution',
  'Hostnames may only contain alphanumeric characters, hyphens or dots',
];
/**
 * 2^63, which a JavaScript number cannot hold exactly; as a memory value the model rejects it as not a
 * number.
 */
const TOO_LARGE = '9223372036854775808';

function outcome(refusal: string | null, value: string): string {
  return refusal === null ? `shown as ${value}` : `refused: ${refusal}`;
}

/** The recorded outcome for each value, except for the cases that the model does not cover. */
function expectedOutcomes({ accepted, refused }: RecordedDirective, isMemory: boolean): [string, string][] {
  return [
    ...Object.entries(accepted).map(([text, value]) => [text, outcome(null, value)] as [string, string]),
    ...Object.entries(refused)
      .filter(([reason]) => !MACHINE_DEPENDENT_ERRORS.includes(reason))
      .flatMap(([reason, texts]) => texts.map((text) => [text, outcome(reason, '')] as [string, string])),
  ].filter(([text]) => !(isMemory && text === TOO_LARGE));
}

const takesMemory = ({ refused, accepted }: RecordedDirective): boolean =>
  '10mb' in accepted &&
  accepted['10mb'] !== '10mb' &&
  refused['argument must be a memory value'] !== undefined;
const takesPercent = ({ refused }: RecordedDirective): boolean =>
  'argument must be a memory or percent value' in refused;

describe('1 master', () => {
  const connect = () => new RedisLab({ r1: [] }, { settle: false }).run(1).connect('r1');

  test('CONFIG GET * returns all directives and aliases of Redis with their defaults', () => {
    const actual = getDirectives(defaultRedisConfig(), '*')
      .filter(([name]) => !lacksDirective(DEFAULT_TRAITS, name))
      .map(([name, value]) => `${name} ${value}`);
    expect(actual.sort()).toEqual(visible.map(([name, { value }]) => `${name} ${value}`).sort());
  });

  test.each(['*', 'repl-*', '*PORT', 'zset-max-??????????entries', 'h[ai]*', '[^a-t]*', 'no-such*'])(
    'CONFIG GET %s returns each matching name once',
    (pattern) => {
      const words = connect().ask({ kind: 'CONFIG GET', patterns: [pattern, pattern] }) as string[];
      const source = pattern.toLowerCase().replaceAll('*', '.*').replaceAll('?', '.');
      const names = visible.map(([name]) => name).filter((name) => new RegExp(`^${source}$`).test(name));
      expect(words.filter((_, index) => index % 2 === 0).sort()).toEqual(names.sort());
    },
  );

  test('CONFIG GET with an exact name returns that name, including hidden directives', () => {
    const session = connect();
    for (const [name, { value, hidden }] of entries) {
      const expectedValue = name === 'protected-mode' ? 'no' : value;
      expect(session.ask({ kind: 'CONFIG GET', patterns: [name] })).toEqual([name, expectedValue]);
      expect(getDirectives(defaultRedisConfig(), `${name}*`).some(([found]) => found === name)).toBe(
        hidden !== true,
      );
    }
  });

  test('CONFIG SET accepts and rejects the same values as Redis, with the same messages (R-CONF-6, R-CONF-7, R-CONF-8)', () => {
    const lab = new RedisLab({ r1: [] }, { settle: false }).run(1);
    const session = lab.connect('r1');
    const expectedLines: string[] = [];
    const steps: (readonly [name: string, text: string, what: string])[] = [];
    for (const [name, directive] of entries) {
      const { set, value } = directive;
      if (set !== undefined) steps.push([name, value, outcome(set, '')]);
      else {
        for (const [text, expectedOutcome] of expectedOutcomes(
          directive,
          takesMemory(directive) || takesPercent(directive),
        ))
          steps.push([name, text, expectedOutcome]);
      }
    }
    for (const [name, text, expectedOutcome] of steps) {
      session
        .send({ kind: 'CONFIG SET', pairs: [[name, text]] })
        .send({ kind: 'CONFIG GET', patterns: [name] })
        .send({ kind: 'CONFIG SET', pairs: [[name, recorded[name]!.value]] });
      expectedLines.push(`${name} ${text} ${expectedOutcome}`);
    }
    lab.run(1);
    const { replies } = session;
    const actual = steps.map(([name, text], index) => {
      const [reply, after] = replies.slice(3 * index) as [string, string[]];
      const refusal = `-ERR CONFIG SET failed (possibly related to argument '${name}') - `;
      if (reply !== 'OK') expect(reply).toContain(refusal);
      return `${name} ${text} ${outcome(reply === 'OK' ? null : reply.slice(refusal.length), after[1]!)}`;
    });
    expect(actual).toEqual(expectedLines);
  });
});

test('a file accepts and rejects the same values as Redis for directives that CONFIG SET cannot change (R-CONF-6, R-CONF-7, R-CONF-8)', () => {
  for (const [name, directive] of entries.filter(([, { set }]) => set !== undefined)) {
    for (const [text, expectedOutcome] of expectedOutcomes(directive, false)) {
      const config = defaultRedisConfig();
      const refusal = setDirective(config, name, [text]);
      const [[, value]] = getDirectives(config, name) as [[string, string]];
      expect([name, text, outcome(refusal, value)]).toEqual([name, text, expectedOutcome]);
    }
  }
});

/**
 * Recorded cases for directives with several words or a special syntax: the input, and either `=` plus the
 * CONFIG GET value, or the error.
 */
const multiWordCases = JSON.parse(
  readFileSync(new URL('./fixtures/severalWords.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, readonly (readonly [text: string, outcome: string])[]>>;

test.each(Object.keys(multiWordCases))(
  '%s: multi-word values are accepted and rejected as in Redis (R-CONF-3, R-CONF-8)',
  (name) => {
    const actual = multiWordCases[name]!.map(([text]) => {
      const config = defaultRedisConfig();
      const refusal = setDirective(config, name, [text]);
      return [text, refusal ?? `=${getDirectives(config, name)[0]![1]}`];
    });
    expect(actual).toEqual(multiWordCases[name]);
  },
);

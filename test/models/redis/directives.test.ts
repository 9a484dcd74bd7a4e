import { describe, expect, test } from 'vitest';
import { cloneRedisConfig, defaultRedisConfig } from '../../../models/redis/config/config.ts';
import {
  canonicalDirective,
  describeDirective,
  directiveNames,
  getDirectives,
  setDirective,
} from '../../../models/redis/config/directives.ts';

function applyLine(line: string) {
  const config = defaultRedisConfig();
  const [name, ...args] = line.split(' ');
  return { error: setDirective(config, name!, args), config };
}

describe('setDirective', () => {
  test.each([
    ['maxmemory 512MB', 536_870_912],
    ['maxmemory 1g', 1_000_000_000],
    ['maxmemory 10b', 10],
    ['maxmemory 7k', 7_000],
  ])('R-CONF-6: %s is %d bytes', (line, bytes) => {
    expect(applyLine(line).config.maxmemoryBytes).toBe(bytes);
  });

  test('R-CONF-2: directive names and keyword values are case-insensitive', () => {
    expect(applyLine('AppendOnly YES').config.appendonly).toBe(true);
    expect(applyLine('appendfsync ALWAYS').config.appendfsync).toBe('always');
  });

  test('legacy slave names set the same fields', () => {
    expect(applyLine('slave-priority 0').config.replicaPriority).toBe(0);
    expect(applyLine('min-slaves-to-write 2').config.minReplicasToWrite).toBe(2);
    expect(applyLine('slaveof r1 6379').config.replicaof).toEqual({ host: 'r1', port: 6379 });
    expect(applyLine('replicaof NO ONE').config.replicaof).toBeNull();
  });

  test('R-CONF-3: a single argument with spaces is split for a multi-value directive', () => {
    const config = defaultRedisConfig();
    expect(setDirective(config, 'save', ['900 1 300 10'])).toBeNull();
    expect(config.save).toEqual([
      { seconds: 900, changes: 1 },
      { seconds: 300, changes: 10 },
    ]);
    expect(setDirective(config, 'save', [''])).toBeNull();
    expect(config.save).toEqual([]);
  });

  test('R-CONF-4: client-output-buffer-limit sets each client class separately', () => {
    const { config } = applyLine('client-output-buffer-limit slave 1mb 512kb 30');
    expect(config.outputBufferLimits.replica).toEqual({
      hardBytes: 1_048_576,
      softBytes: 524_288,
      softSeconds: 30,
    });
    expect(config.outputBufferLimits.pubsub).toEqual(defaultRedisConfig().outputBufferLimits.pubsub);
  });

  test('hz is clamped to the range 1 to 500 (R-CLK-2)', () => {
    expect([
      applyLine('hz 0').config.hz,
      applyLine('hz 100').config.hz,
      applyLine('hz 999').config.hz,
    ]).toEqual([1, 100, 500]);
  });

  test('latency percentiles must be numbers from 0 to 100, or empty', () => {
    const setAndGet = (text: string) => {
      const config = defaultRedisConfig();
      return (
        setDirective(config, 'latency-tracking-info-percentiles', [text]) ??
        getDirectives(config, 'latency-tracking-info-percentiles')[0]![1]
      );
    };
    expect([setAndGet('0 99.90 100'), setAndGet('')]).toEqual(['0 99.9 100', '']);
    expect(setAndGet('50 x')).toBe('Invalid latency-tracking-info-percentiles parameters');
    expect(setAndGet('50 101')).toBe(
      'latency-tracking-info-percentiles parameters should sit between [0.0,100.0]',
    );
  });

  test('a rejected value leaves the configuration unchanged', () => {
    const { error, config } = applyLine('repl-timeout 0');
    expect(error).toBe('argument must be between 1 and 2147483647 inclusive');
    expect(config).toEqual(defaultRedisConfig());
  });

  test('an unmodelled directive is validated and stored', () => {
    expect(applyLine('io-threads 4').config.unmodelled).toEqual({ 'io-threads': '4' });
    expect(applyLine('io-threads 500').error).toBe('argument must be between 1 and 128 inclusive');
  });

  test('rename-command lines accumulate', () => {
    const { config } = applyLine('rename-command config x');
    setDirective(config, 'rename-command', ['DEBUG', '']);
    expect(config.renamedCommands).toEqual([
      ['config', 'x'],
      ['DEBUG', ''],
    ]);
  });
});

describe('getDirectives', () => {
  test('a glob returns matching names and aliases with their current values', () => {
    const config = defaultRedisConfig();
    expect(getDirectives(config, 'min-replicas-*')).toEqual([
      ['min-replicas-to-write', '0'],
      ['min-replicas-max-lag', '10'],
    ]);
    expect(getDirectives(config, 'SAVE')).toEqual([['save', '3600 1 300 100 60 10000']]);
    expect(getDirectives(config, 'slave-priority')).toEqual([['slave-priority', '100']]);
    expect(getDirectives(config, 'no-such')).toEqual([]);
  });

  test('hidden directives match only their exact name', () => {
    const config = defaultRedisConfig();
    expect(getDirectives(config, 'key-load-*')).toEqual([]);
    expect(getDirectives(config, 'key-load-delay')).toEqual([['key-load-delay', '0']]);
  });

  test('replicaof shows the master on a replica and is empty on a master', () => {
    expect(getDirectives(applyLine('replicaof r1 6379').config, 'slaveof')).toEqual([['slaveof', 'r1 6379']]);
    expect(getDirectives(defaultRedisConfig(), 'replicaof')).toEqual([['replicaof', '']]);
  });

  test('every returned value is accepted by setDirective', () => {
    const config = defaultRedisConfig();
    for (const [name, value] of getDirectives(config, '*')) {
      if (value === '') continue;
      expect([name, setDirective(cloneRedisConfig(config), name, [value])]).toEqual([name, null]);
    }
  });
});

test.each([
  ['AppendOnly', 'yes or no'],
  ['repl-timeout', 'an integer without a unit, at least 1'],
  ['hz', 'an integer without a unit, at least 0'],
  ['maxmemory', 'bytes, or a number with k, kb, m, mb, g or gb'],
  ['appendfsync', 'one of everysec, always, no'],
  ['shutdown-on-sigterm', 'one of default, save, nosave, now, force'],
  ['requirepass', 'one word'],
  ['dbfilename', 'one word'],
  ['save', ''],
  ['latency-tracking-info-percentiles', ''],
  ['no-such', ''],
])('describeDirective: %s expects %s', (name, description) => {
  expect(describeDirective(name)).toBe(description);
});

test('directiveNames has no duplicates', () => {
  expect(new Set(directiveNames()).size).toBe(directiveNames().length);
});

describe('directives specific to configuration files', () => {
  const BAD = 'Bad directive or wrong number of arguments';

  test.each([
    ['shutdown-on-sigterm save nosave', "shutdown options SAVE and NOSAVE can't be used simultaneously"],
    ['rename-command CONFIG', BAD],
    ['rename-command CONFIG a b', BAD],
    ['rename-command CONFIG ""', null],
    ['rename-command COFNIG x', 'No such command in rename-command'],
    ['rename-command GET set', 'Target command name already exists'],
    ['rename-command GET get', null],
    ['loadmodule', BAD],
    ['loadmodule /m.so x y', null],
    ['list-max-ziplist-entries 7', null],
    ['list-max-ziplist-value 7 8', BAD],
    ['lua-replicate-commands', BAD],
    ['no-such 1', BAD],
    ['sentinel monitor m 127.0.0.1 6379 1', 'sentinel directive while not in sentinel mode'],
  ])('%s: %s (R-CONF-3, R-CONF-8)', (line, refusal) => {
    expect(applyLine(line).error).toBe(refusal);
  });

  test('a deprecated directive has no effect but is a known name', () => {
    expect(applyLine('Lua-Replicate-Commands yes').config).toEqual(defaultRedisConfig());
    expect(canonicalDirective('Lua-Replicate-Commands')).toBe('lua-replicate-commands');
    expect(directiveNames()).toContain('lua-replicate-commands');
  });
});

test('cloneRedisConfig shares no mutable state with the original', () => {
  const config = defaultRedisConfig();
  const clone = cloneRedisConfig(config);
  setDirective(clone, 'rename-command', ['GET', 'b']);
  setDirective(clone, 'client-output-buffer-limit', ['normal', '1', '1', '1']);
  setDirective(clone, 'logfile', ['x']);
  expect(config).toEqual(defaultRedisConfig());
});

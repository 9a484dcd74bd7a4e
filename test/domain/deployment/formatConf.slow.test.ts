import { expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { MODELLED } from '../../../models/redis/config/directiveTable.ts';
import { defaultMonitoredMaster, defaultSentinelConfig } from '../../../models/sentinel/config.ts';
import { parseLines } from '../../../src/domain/deployment/config/confFile.ts';
import { formatRedisConf, formatSentinelConf } from '../../../src/domain/deployment/config/formatConf.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../../src/domain/deployment/config/sentinelConf.ts';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';

/** Values for the fields in which not every number or text is valid. */
const OTHER_VALUES = {
  bind: ['10.0.0.9'],
  host: '10.0.0.8',
  replicaof: { host: '10.0.0.1', port: 7000 },
  save: [{ seconds: 5, changes: 7 }],
  outputBufferLimits: {
    ...defaultRedisConfig().outputBufferLimits,
    replica: { hardBytes: 9000, softBytes: 8000, softSeconds: 7 },
  },
  shutdownOnSigterm: ['nosave'],
  myId: 'a'.repeat(40),
  currentEpoch: 9,
  renamedCommands: { CONFIG: 'other' },
  knownReplicas: [{ host: '10.0.0.2', port: 7000 }],
  knownSentinels: [{ host: '10.0.0.3', port: 7001, runId: 'b'.repeat(40) }],
  users: [],
  masters: [],
};

function otherValue(field, value) {
  if (field in OTHER_VALUES) return OTHER_VALUES[field];
  if (typeof value === 'boolean') return !value;
  return typeof value === 'number' ? value + 1 : `other ${field}`;
}

const withOtherValues = (config) =>
  Object.fromEntries(Object.entries(config).map(([field, value]) => [field, otherValue(field, value)]));

const linesOf = (lines) => parseLines(lines.join('\n'), 'test.conf', []);

test('every setting of a Sentinel and of its master survives writing and reading', () => {
  const master = withOtherValues(defaultMonitoredMaster('mymaster', '10.0.0.1', 6379, 2));
  const config = { ...withOtherValues(defaultSentinelConfig()), masters: [master] };
  expect(readSentinelLines(linesOf(formatSentinelConf({ config })), []).config).toEqual(config);
});

const SERVER_BY_TRAIT = { rdbChannel: 'redis:8.2', dualChannel: 'valkey:9.0' };

test.each(MODELLED)('$name of a server survives writing and reading', ({ field, value, trait }) => {
  const server = trait && parseServerName(SERVER_BY_TRAIT[trait]);
  const defaults = () => ({ ...defaultRedisConfig(), protectedMode: false });
  const old = defaults()[field];
  const changed = value.type === 'enum' ? value.words.find((word) => word !== old) : otherValue(field, old);
  const config = defaults();
  applyRedisLines(
    config,
    linesOf(formatRedisConf({ config: { ...defaults(), [field]: changed }, server })),
    [],
    server,
  );
  expect(config[field]).toEqual(changed);
  expect(changed).not.toEqual(old);
});

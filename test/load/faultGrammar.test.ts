import { describe, expect, test } from 'vitest';
import { canEnd } from '../../src/domain/scenario/actionSyntax.ts';
import { isPodAction } from '../../src/domain/scenario/actionTable.ts';
import { entryValue } from '../../src/domain/scenario/timelineSyntax.ts';
import { withOnlyFaults } from '../../src/load/faultOptions.ts';
import { actionOf, exampleArgumentOf, FAULT_KINDS } from '../../src/load/faultText/actionForms.ts';
import { prepare } from '../../src/load/prepare.ts';
import { readOrError } from '../../src/util/parsing/diagnostic.ts';

const change = [{ name: 'sites', value: '2' }];
const hosts = prepare('example:basic', { change }).scenario;
const pods = prepare('example:kubernetes', { change }).scenario;

const timelineOf = (text, scenario = hosts) => withOnlyFaults(scenario, [text]).timeline.map(entryValue);

/** Also checks the law that every refusal suggests a form, and that this form works. */
function refusalOf(text, scenario = hosts) {
  const error = readOrError(() => timelineOf(text, scenario));
  expect(error, text).toBeInstanceOf(Error);
  expect(error.message).not.toMatch(/yaml/i);
  const [{ message, hint }] = error.diagnostics;
  const form = /'(.+)'$/.exec(hint)?.[1];
  expect(form, text).toBeDefined();
  expect(timelineOf(form, scenario)).not.toEqual([]);
  return { message, form };
}

function reasonAgainst(kind, target, hasLength) {
  if (kind === 'failover' && target !== '@master') return 'always @master';
  if (kind === 'heal' && !target.includes(',')) return 'both sides';
  if (hasLength && !canEnd(actionOf(kind))) return 'takes no "for"';
  if (kind === 'add-node' && target.startsWith('@')) return 'unknown target';
  return null;
}

describe.each(FAULT_KINDS)('%s', (kind) => {
  const scenario = isPodAction(actionOf(kind)) ? pods : hosts;
  const { redis, sentinels, boxes } = scenario.deployment;
  const [server, sentinel] = [redis[1].name, sentinels[1].name];
  const [host = 'host-1'] = boxes.keys();
  const targets = [
    '@master',
    '@replicas',
    '@sentinels',
    server,
    sentinel,
    host,
    'site-1',
    `${server},${sentinel}`,
  ];

  test.each(['', 'at 2s', 'for 5s', 'for 5 s at 2s'])('with each kind of target and "%s"', (times) => {
    for (const target of targets) {
      const text = `${kind} ${target} ${exampleArgumentOf(kind)} ${times}`;
      const reason = reasonAgainst(kind, target, times.includes('for'));
      if (reason !== null) {
        expect(refusalOf(text, scenario).message, text).toContain(reason);
        continue;
      }
      const [entry, start] = timelineOf(text, scenario);
      const atSec = times.includes('at') ? 2 : 0;
      const action = kind === 'redis-cli' && target.includes(',') ? 'command' : actionOf(kind);
      expect(entry, text).toMatchObject({ at: `${atSec}s`, [action]: expect.anything() });
      if (start) expect(start.at, text).toBe(`${atSec + 5}s`);
      else expect(entry.for, text).toBe(times.includes('for') ? '5s' : undefined);
    }
  });
});

test.each([
  [
    'command: [redis-1, CLIENT, PAUSE, 9000, WRITE] at 2s',
    { at: '2s', command: ['redis-1', 'CLIENT', 'PAUSE', '9000', 'WRITE'] },
  ],
  [
    'command: [@sentinels, SENTINEL, RESET, *] at 20 s',
    { at: '20s', command: ['@sentinels', 'SENTINEL', 'RESET', '*'] },
  ],
  [
    'command: [redis-1, SET, a, "b, @c] at 2 s"]',
    { at: '0s', command: ['redis-1', 'SET', 'a', 'b, @c] at 2 s'] },
  ],
  [
    'command redis-2, redis-3 config set save ""',
    { command: [['redis-2', 'redis-3'], 'config', 'set', 'save', ''] },
  ],
  [
    'at 3s command @master SET a,b "x: y at 1s"',
    { at: '3s', command: ['@master', 'SET', 'a,b', 'x: y at 1s'] },
  ],
  ['command @master "DEBUG SLEEP 9"', { command: ['@master', 'DEBUG', 'SLEEP', '9'] }],
  ['command @master Config set hz 9', { command: ['@master', 'Config', 'set', 'hz', '9'] }],
  ['command redis-1,DEBUG,SLEEP,9', { command: ['redis-1', 'DEBUG', 'SLEEP', '9'] }],
  ['pause: @master at 1s for 2s', { at: '1s', pause: '@master', for: '2s' }],
  ['packet-loss @master 30%', { network: { loss: 0.3 } }],
  ['packet-loss 30 % redis-1 from redis-2', { network: { loss: 0.3, between: ['redis-1', 'redis-2'] } }],
  ['network all latency=20 ms, jitter=5ms', { network: { latency: '20ms', jitter: '5ms' } }],
  ['partition redis-1 sentinel-1 from redis-2', { cut: [['redis-1', 'sentinel-1'], 'redis-2'] }],
  ['cut-one-way redis-1 to @sentinels', { 'cut-one-way': ['redis-1', '@sentinels'] }],
  ['? crash : redis-1', { kill: 'redis-1' }],
  ['redis-cli redis-1', { 'redis-cli': ['redis-1'] }],
  ['command redis-1,redis-2', { command: ['redis-1', 'redis-2'] }],
  ['command redis-1 at 2s SET at 1', { at: '2s', command: ['redis-1', 'SET', 'at', '1'] }],
  ['command: [redis-1, SET, a, for 5 seconds]', { command: ['redis-1', 'SET', 'a', 'for 5 seconds'] }],
  ['clock sentinel-1 by -5s', { clock: { node: 'sentinel-1', by: '-5s' } }],
])('reads %s', (text, entry) => {
  expect(timelineOf(text)).toMatchObject([entry]);
});

test.each([
  ['crash master after 10', 'crash @master at 10s'],
  ['crsh redis2', 'crash redis-2'],
  ['pause @master 8 s', 'pause @master for 8s'],
  ['redis-2 down at=5s', 'down redis-2 at 5s'],
  ['restart @master for 5s', 'shutdown @master for 5s'],
  ['packet loss on @master 30', 'packet-loss @master 30%'],
  ['packet-loss @master 130%', 'packet-loss @master'],
  ['latency redis-2 200ms', 'network redis-2 latency=200ms'],
  ['partition between redis-1 and redis-2', 'partition redis-1 from redis-2'],
  ['command: [redis-1, BGSAVE at 2s', 'command redis-1 BGSAVE at 2s'],
  ['command [redis-1, DEBUG, SLEEP, 9]', 'command redis-1 DEBUG SLEEP 9'],
  ['command: redis-1 BGSAVE', 'command redis-1 BGSAVE'],
  ['command redis-1 BGSAVE for 5s', 'command redis-1 BGSAVE'],
  ['command redis-2,redis-3 BGSAVE at 5', 'command redis-2,redis-3 BGSAVE at 5s'],
  ['command redis-2', 'command redis-2 CLIENT PAUSE 9000'],
  ['SENTINEL RESET *', 'command @sentinels SENTINEL RESET *'],
  ['at: 1s, crash: redis-1 at 2s', 'crash redis-1 at 2s'],
  ['', 'crash @master for 30s'],
])('refuses "%s", and suggests "%s"', (text, form) => {
  expect(refusalOf(text).form).toBe(form);
});

test.each([
  'BGSAVE after 5s',
  'SET a in 5s',
  'my-config GET hz',
  'cfg1 SET hz 9',
  'JSON.get a',
  'SET a "b',
  '[PING]',
  'GET at:',
  'and redis-2 PING',
])('sends %s as it is written, as 0.9.0 did', (words) => {
  expect(timelineOf(`command redis-1 ${words}`)).toEqual([
    { at: '0s', command: ['redis-1', ...words.split(' ')] },
  ]);
});

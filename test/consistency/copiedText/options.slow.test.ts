/** A marker at any position of an option reaches no screen, error or result. */
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { inEveryFormat } from '../../support/everyFormat.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';
import { INPUTS } from './inputs.ts';
import { MARKER, withMarkers } from './markers.ts';

const FAULT = ['--fault', 'pause one for 1s'];

/** The last argument gets the markers. */
const CALLS = [
  ['run', ...FAULT, '--change', 'requirepass=first'],
  ['run', ...FAULT, '--change', 'one.appendonly=yes'],
  ['run', ...FAULT, '--change', 'syslog-ident=text'],
  ['run', ...FAULT, '--change', 'user=watcher on >first +@all'],
  ['run', ...FAULT, '--change', 'down-after-milliseconds=2s'],
  ['run', ...FAULT, '--change', 'latency=5ms'],
  ['run', ...FAULT, '--change', 'server=valkey:8'],
  ['run', ...FAULT, '--client', 'ioredis { sentinelPassword: first, socketTimeout: 2000 }'],
  ['run', ...FAULT, '--set', 'run.web=serve --token first'],
  ['run', ...FAULT, '--seed', '3'],
  ['run', ...FAULT, '--fail-on=never'],
  ['run', '--fault', 'pause one at 1s for 1s'],
  ['run', '--fault', 'network one latency=5ms for 1s'],
  ['run', '--fault', 'command one CONFIG SET masterauth first at 1s'],
  ['run', '--fault', 'command one AUTH watcher first at 1s'],
  ['run', '--fault', '{ at: 1s, command: [one, CONFIG, SET, requirepass, first] }'],
  ['explore', ...FAULT, '--runs', '1', '--workers', '1', '--vary', 'masterauth=first,second'],
  ['explore', ...FAULT, '--runs', '1', '--workers', '1', '--vary', 'appendonly=yes,no'],
];

/** A further word of a fault is taken for the name of a node. */
const AS_NAME = /unknown target .*\n *found .*/g;

const { files, names } = INPUTS.find(({ kind }) => kind === 'Compose');

test.each(CALLS.map((call) => [call.join(' '), call]))(
  '%s',
  async (_, [command, ...args]) => {
    const cwd = writeFiles(files);
    expect((await runCli([command, '.', ...args, '--quiet'], { cwd })).status).toBeLessThan(2);
    const leaks = [];
    for (const { text } of shareOf(withMarkers(args.at(-1), names), 25)) {
      const outputs = await inEveryFormat([command, '.', ...args.slice(0, -1), text], cwd);
      const found = outputs.text.replace(AS_NAME, '').match(MARKER);
      leaks.push(...[...new Set(found)].map((each) => `${text}  =>  ${each}`));
    }
    expect(leaks).toEqual([]);
  },
  0,
);

const SECRET_FAULT = 'command one CONFIG SET masterauth qvz at 1s';
const STUDY = ['explore', '.', '--runs', '1', '--workers', '1'];

test.each(
  [
    ...['run', 'test', 'explain'].map((command) => [command, '.', '--fault', SECRET_FAULT]),
    ['test', '.', '--baseline', '.', '--fault', SECRET_FAULT],
    [...STUDY, '--vary', 'appendonly=yes,no', '--fault', SECRET_FAULT],
    [
      ...STUDY,
      '--vary',
      'appendonly=yes,no',
      '--fault',
      SECRET_FAULT,
      '--fault',
      'pause one for 2s',
      '--require',
      'downtime within 1s',
    ],
    [...STUDY, '--fault', `${SECRET_FAULT}..3s`, '--require', 'no failover'],
    [...STUDY, '--fault', `${SECRET_FAULT}..never`],
    ...[['run', '.'], ['test', '.'], STUDY].map((call) => [
      ...call,
      '--require',
      `no failover when ${SECRET_FAULT}`,
    ]),
  ].map((call) => [call.join(' '), call]),
)('%s shows no password of its fault', async (_, call) => {
  const { text } = await inEveryFormat(call, writeFiles(files));
  expect(text.trim()).not.toBe('');
  expect(text.match(MARKER)).toBeNull();
});

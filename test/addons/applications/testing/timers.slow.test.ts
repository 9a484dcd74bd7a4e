/** Runs the same programs on real and virtual timers. They record only orders that do not depend on speed. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { real } from '../../../../src/addons/applications/testing/runtime/realTimers.ts';
import { withCluster } from '../../../../src/testing.ts';

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

const PROGRAMS = {
  'arguments and this': ({ setTimeout }, note) => {
    const timer = setTimeout(
      function (...args) {
        note(this === timer, args);
      },
      1,
      'a',
      2,
    );
  },
  'ref and unref': ({ setTimeout }, note) => {
    const timer = setTimeout(note, 1, 'fired');
    note(timer.hasRef(), timer.unref() === timer, timer.hasRef(), timer.refresh().hasRef());
    note(timer.ref().hasRef(), timer.unref().hasRef());
  },
  'refresh before firing': ({ setTimeout }, note) => {
    const timer = setTimeout(note, 1, 'refreshed');
    setTimeout(note, 1, 'other');
    timer.refresh();
  },
  'refresh after firing and after clearing': async ({ setTimeout, clearTimeout }, note) => {
    const timer = setTimeout(note, 1, 'fired');
    await sleep(1);
    timer.refresh();
    await sleep(1);
    clearTimeout(timer);
    timer.refresh();
  },
  'refresh in the callback': ({ setTimeout }, note) =>
    new Promise((resolve) => {
      const timer = setTimeout(() => (note('fired') < 3 ? timer.refresh() : resolve(null)), 1);
    }),
  'an interval that clears itself': ({ setInterval, clearTimeout }, note) =>
    new Promise((resolve) => {
      const timer = setInterval(() => note('fired') === 3 && resolve(clearTimeout(timer)), 1);
    }),
  'numeric ids': ({ setTimeout, clearTimeout, clearInterval }, note) => {
    const [a, b, c] = ['a', 'b', 'c'].map((name) => setTimeout(note, 1, name));
    note(Number.isSafeInteger(+a), Number(a) === +a, +b === +c);
    note(clearTimeout(+a), clearInterval(`${b}`), clearTimeout(undefined));
  },
  'close, dispose and either clearTimeout': ({ setTimeout }, note) => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd', 'kept'].map((name) => setTimeout(note, 1, name));
    note(a.close() === a, b[Symbol.dispose](), real.clearTimeout(c), clearTimeout(d));
  },
  'odd arguments': ({ setTimeout }, note) => {
    for (const delay of [1.9, '1', undefined, 0, null]) setTimeout(note, delay, delay);
    expect(() => setTimeout('code')).toThrow('must be of type function');
  },
  promisify: async ({ setTimeout }, note) => {
    note(await promisify(setTimeout)(1, 'value'));
    const signal = AbortSignal.timeout(1);
    await promisify(setTimeout)(600_000, 'value', { signal }).catch(({ code }) => note(code));
  },
};

describe.each([
  ['the global functions', globalThis],
  ['functions saved before the patches', real],
])('%s behave like real timers', (_, functions) => {
  test.each(Object.entries(PROGRAMS))('%s', async (_, program) => {
    const record = async () => {
      const notes = [];
      await program(functions, (...values) => notes.push(values));
      await sleep(1);
      await sleep(3);
      return notes;
    };
    const expected = await record();
    expect(expected).not.toEqual([]);
    expect(await withCluster(record)).toEqual(expected);
  });
});

test('real work can clear a virtual timer', () =>
  withCluster(async (cluster) => {
    const fired = [];
    const [a, b] = ['a', 'b', 'c'].map((name) => setTimeout(() => fired.push(name), 1));
    await cluster.outside(() => [clearTimeout(a), clearTimeout(+b)]);
    await cluster.sleep(5);
    expect(fired).toEqual(['c']);
  }));

test.each([
  ['changed', (node) => net.connect(node).setTimeout(1000).setTimeout(5000), [5]],
  ['changed without a connection', () => new net.Socket().setTimeout(1000).setTimeout(5000), [5]],
  ['set before connecting', (node) => net.connect({ ...node, timeout: 2000 }), [2]],
  ['turned off', (node) => net.connect({ ...node, timeout: 2000 }).setTimeout(0), []],
  ['destroyed', (node) => net.connect(node).setTimeout(1000).destroy(), []],
])('a socket time-out that is %s', (_, open, expected) =>
  withCluster(async (cluster) => {
    const seconds = [];
    open(cluster.nodes.r1).on('timeout', () => seconds.push(Math.round(cluster.nowMs / 1000)));
    await cluster.sleep('12s');
    expect(seconds).toEqual(expected);
  }),
);

test('traffic restarts a socket time-out that has fired', () =>
  withCluster(async (cluster) => {
    const socket = net.connect(cluster.nodes.r1).setTimeout(1000);
    await once(socket, 'timeout');
    await cluster.sleep('3s');
    socket.write('PING\r\n');
    await once(socket, 'timeout');
    expect(Math.round(cluster.nowMs / 1000)).toBe(5);
  }));

test('a timer that Node reuses does not fire in real time', () =>
  withCluster(async (cluster) => {
    let count = 0;
    new net.Socket().setTimeout(1000).setTimeout(1, () => count++);
    await cluster.outside(() => sleep(5));
    expect(count).toBe(0);
  }));

test('a Node with other internals is refused by its version', () => {
  const program = `
    const timers = require('node:timers');
    const { clearInterval } = timers;
    timers.clearInterval = (timer) => { clearInterval(timer); delete timer._destroyed; };
    require('sentinelsim/testing').withCluster(() => {}).catch((error) => console.log(error.message));`;
  const { stdout } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8' });
  expect(stdout).toContain(`cannot run on Node ${process.version}`);
  expect(stdout).toContain('(the fields of Timeout)');
});

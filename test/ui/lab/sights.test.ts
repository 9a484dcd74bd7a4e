/** The short labels of the lab's picture are true of the run, whatever the seed: checked against the cluster itself. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { WriteRecord } from '../../../models/client/state.ts';
import { isOpen } from '../../../models/network/conditions.ts';
import { type RedisState, whyWritesRefused } from '../../../models/redis/index.ts';
import { filmOf, type Trace } from '../../../src/analysis/trace/film.ts';
import { clusterOf, runOf } from '../../../src/experiment/arbitraries/clusters.ts';
import type { ArbitraryRun } from '../../../src/experiment/arbitraries/printed.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { notedIn } from '../../../src/simulation/run/addresses.ts';
import { processOf } from '../../../src/simulation/run/roles.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import {
  clientSight,
  type Sight,
  sentinelSight,
  serverSight,
  subjectAt,
} from '../../../src/ui/lab/sights.ts';
import { roughly } from '../../../src/util/text/numbers.ts';
import { fragmentsOf } from '../../analysis/explain/fragments.ts';
import { OBSTACLES, WAITS } from '../../analysis/explain/scenarios.ts';

const SURPRISES = 'examples/surprises';

interface Place {
  readonly play: Simulation;
  readonly film: Trace;
  readonly node: string;
  readonly t: number;
}

type Claim = (place: Place, words: readonly string[]) => boolean;

const statusOf = ({ play, node }: Place) => processOf(play.cluster, node).status;
/** A process that hangs still is what it was. */
const isRole =
  (role: 'master' | 'replica'): Claim =>
  (place) =>
    statusOf(place) !== 'running' ||
    place.play.look(place.node).some((view) => 'role' in view && view.role === role);
const follows =
  (link: 'up' | 'down'): Claim =>
  ({ play, node }, [master]) =>
    play
      .look(node)
      .some((view) => 'role' in view && view.master === master && (view.link === 'up') === (link === 'up'));
const copies: Claim = (place, words) => {
  const { cluster } = place.play;
  const [master, replica] = [words[0]!, place.node].map((name) => processOf(cluster, name));
  const hears = isOpen(cluster.world.state.network, master!.machine, replica!.machine);
  return follows('up')(place, words) && master!.status === 'running' && hears;
};
const isMaster =
  (isRefusing: boolean): Claim =>
  (place) =>
    isRole('master')(place, []) &&
    (whyWritesRefused(processOf(place.play.cluster, place.node).state as RedisState) !== null) === isRefusing;
const sees =
  (flag: string | null): Claim =>
  ({ play, node }, [host]) =>
    play
      .look(node)
      .some(
        (view) =>
          'flags' in view &&
          (host === undefined || view.master === host) &&
          (flag === null || view.flags.includes(flag)),
      );
const recordOf = ({ play, node }: Place) => processOf(play.cluster, node).state as WriteRecord;
const isConnected: Claim = (place, [server]) =>
  notedIn(place.play.cluster)(recordOf(place).connectedTo, place.node) === server;
/** What is due takes a while, and less than what counts as a gap. */
const isWriting: Claim = (place, words) =>
  isConnected(place, words) && waitOf(place) <= (recordOf(place).writeUs ?? 0) / 1000 + 300;

/** No valid reply of this server has reached the Sentinel for so long; one may have been on its way when it began. */
const isSilent: Claim = ({ film, node, t }, [host, time]) => {
  const { names, from, to, kind, sentAt, answeredAfter } = film.messages;
  const since = t - Number.parseFloat(time!) * 1000;
  const PING = 0;
  return !sentAt.some((sent, row) => {
    const isAnswer = kind[row] === PING && names[from[row]!] === node && names[to[row]!] === host;
    const at = sent + answeredAfter[row]!;
    return isAnswer && answeredAfter[row]! >= 0 && at > since + 600 && at < t - 300;
  });
};

/** What a label says, and when that is so. Empty ones say nothing. */
const CLAIMS: readonly (readonly [RegExp, Claim])[] = [
  [/^dead$/, (place) => statusOf(place) === 'down'],
  [
    /^since (.+)$/,
    ({ film, node }, [time]) => {
      const { actions, events } = film.document;
      const ends = [
        ...actions.filter(({ args }) => args.flat().includes(node)),
        ...events.filter((event) => event.node === node),
      ];
      return ends.some(({ t }) => roughly(t) === time);
    },
  ],
  [/^starts$/, (place) => statusOf(place) === 'booting'],
  [/^hangs$/, (place) => statusOf(place) === 'stopped'],
  [/^replica$/, isRole('replica')],
  [/^master$/, isRole('master')],
  [/^copies (\S+)$/, copies],
  [/^waits for (\S+)$/, (place, words) => follows('up')(place, words) && !copies(place, words)],
  [/^no link to (\S+)$/, follows('down')],
  [/^(?:takes writes|ready to take writes|its writes get lost)$/, isMaster(false)],
  [/^(?:refuses writes.*|loads its data)$/, isMaster(true)],
  [/^names (\S+)$/, sees(null)],
  [/^SDOWN: holds (\S+) for down$/, sees('s_down')],
  [/^ODOWN: \d+ of \d+ agree$/, sees('o_down')],
  [
    /^voted for (\S+), epoch (\d+)$/,
    ({ film, node, t }, [candidate, epoch]) =>
      film.document.events.some(
        (event) =>
          event.t <= t &&
          event.node === node &&
          event.event === '+vote-for-leader' &&
          event.message === `${candidate} ${epoch}`,
      ),
  ],
  [/^nothing from (\S+) for (.+)$/, isSilent],
  [/^only errors from (\S+) for .+$/, sees(null)],
  [
    /^(?:asks for votes|looks for a replica|promotes a replica|waits for its INFO)$/,
    sees('failover_in_progress'),
  ],
  [
    /^TILT: only watches$/,
    ({ film, node, t }) =>
      film.document.events.some((event) => event.node === node && event.event === '+tilt' && event.t <= t),
  ],
  [/^writes to (\S+)$/, isWriting],
  [/^talks to (\S+)$/, isConnected],
  [
    /^(?:no write gets through|finds no master: every write fails|gets no answer)$/,
    (place) => waitOf(place) >= (recordOf(place).writeUs ?? 0) / 1000,
  ],
  [
    /^is refused: (\S+)$/,
    (place, [kind]) => recordOf(place).refused.some((refusal) => refusal.kind === kind),
  ],
];

/** Since the last write that was acknowledged, in ms. */
function waitOf(place: Place): number {
  return (place.play.cluster.world.nowUs - (recordOf(place).ackedAtUs.at(-1) ?? 0)) / 1000;
}

function sayings({ head, detail }: Sight, node: string): string[] {
  return [head, detail].filter(
    (text) => text !== '' && text !== node && text !== `${node} leads the failover`,
  );
}

function isSo(place: Place, text: string): boolean {
  for (const [pattern, claim] of CLAIMS) {
    const match = pattern.exec(text);
    if (match !== null) return claim(place, match.slice(1));
  }
  throw new Error(`nobody checks "${text}"`);
}

function sightsAt(film: Trace, t: number): (readonly [string, Sight])[] {
  const master = subjectAt(film, t);
  return [
    ...Object.keys(film.servers).map((node) => [node, serverSight(film, node, t)] as const),
    ...Object.keys(film.sentinels).map((node) => [node, sentinelSight(film, node, master, t)] as const),
    ...Object.keys(film.clients).map((node) => [node, clientSight(film, node, t)] as const),
  ];
}

/** What nobody announces is seen a fifth of a second later, or a six-hundredth of a long run. */
const lateMs = (durationMs: number) => Math.max(200, durationMs / 600) + 1;

/** Labels that were not so at any instant from which the film can have them. */
function untruths({ prepared, seed }: ArbitraryRun, part: number): string[] {
  const film = filmOf(prepared, seed);
  const { durationMs } = film.document;
  const t = part * durationMs;
  const play = new Simulation(prepared, seed);
  play.runTo(Math.round((t - lateMs(durationMs)) * 1000));
  let doubted = sightsAt(film, t).flatMap(([node, sight]) =>
    sayings(sight, node).map((text) => ({ node, text })),
  );
  do {
    doubted = doubted.filter(({ node, text }) => !isSo({ play, film, node, t }, text));
  } while (doubted.length > 0 && play.nowUs <= t * 1000 && play.step());
  return doubted.map(({ node, text }) => `${node} at ${t} with seed ${seed}: ${text}`);
}

const obstacles = fc
  .record({ name: fc.constantFrom(...Object.keys(OBSTACLES)), seed: fc.nat(1_000_000) })
  .map(({ name, seed }) => ({ prepared: OBSTACLES[name]!(), seed }));
const waits = fc
  .record({ name: fc.constantFrom(...Object.keys(WAITS)), seed: fc.nat(1_000_000) })
  .map(({ name, seed }) => ({ prepared: WAITS[name]!(), seed }));

it.each([
  ['any cluster', clusterOf()],
  ['any obstacle', obstacles],
  ['clients that wait', waits],
  ['examples/redis-ha', runOf('examples/redis-ha')],
])(
  '%s, any instant: every label of the picture is so',
  (_, runs) => {
    fc.assert(
      fc.property(runs, fc.double({ min: 0, max: 1, noNaN: true }), (run, part) => {
        expect(untruths(run, part)).toEqual([]);
      }),
      { numRuns: 20 },
    );
  },
  600_000,
);

function* films(): Generator<Trace> {
  for (const make of [...Object.values(OBSTACLES), ...Object.values(WAITS)]) yield filmOf(make(), 1);
  for (const file of readdirSync(SURPRISES)) yield filmOf(prepare(join(SURPRISES, file)), 1);
}

it('every label is said of some scenario', () => {
  const unsaid = new Set(fragmentsOf('src/ui/lab/sights.ts'));
  for (const film of films()) {
    if (unsaid.size === 0) break;
    for (let t = 0; t < film.document.durationMs; t += 250)
      for (const [, { head, detail, brief }] of sightsAt(film, t))
        for (const fragment of unsaid)
          if (`${head} ${detail} ${brief}`.includes(fragment)) unsaid.delete(fragment);
  }
  expect([...unsaid]).toEqual([]);
}, 600_000);

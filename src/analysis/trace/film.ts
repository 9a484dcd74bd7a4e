/** A run as a film: what every node is and believes at any instant, and every message on its way. Times in ms after time zero. */

import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { nodeAt, notedIn } from '../../simulation/run/addresses.ts';
import { processOf } from '../../simulation/run/roles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { toMs } from '../../util/time.ts';
import { ExchangeLog } from './exchanges.ts';
import { type MessageTable, messageTable } from './messageTable.ts';
import {
  type ClientShot,
  clientShot,
  type SentinelShot,
  type ServerShot,
  sentinelShots,
  serverShot,
} from './shots.ts';

/** What held from a moment on, until the next entry. */
export type Track<Shot> = { readonly t: number; readonly shot: Shot }[];

export interface Opinion {
  readonly track: Track<SentinelShot | null>;
  /** Spans without a valid reply; the last one may last to the end. */
  readonly silences: (readonly [number, number])[];
}

export interface Trace {
  readonly document: RunDocument;
  readonly servers: Readonly<Record<string, Track<ServerShot>>>;
  /** Sentinel → master → what it believes of it; null: it is down. */
  readonly sentinels: Readonly<Record<string, Readonly<Record<string, Opinion>>>>;
  readonly clients: Readonly<Record<string, Track<ClientShot>>>;
  readonly messages: MessageTable;
}

/** The picture begins before the clients do what is told of them. */
export const LEAD_MS = 2000;
/** What nobody announces is seen this much later at most. */
const PROBE_EVERY_US = 200_000;
const PROBES_MAX = 600;
/** Less than this is the rhythm of PING. */
const SHORTEST_SILENCE_MS = 1200;

function add<Shot>(track: Track<Shot>, t: number, shot: Shot): void {
  const last = track.at(-1);
  if (last !== undefined && isSame(last.shot, shot)) return;
  if (last?.t === t) track.pop();
  track.push({ t, shot });
}

function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const [one, other] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
  for (const key in one) if (!isSame(one[key], other[key])) return false;
  return true;
}

/** Plays a run as `simulate` does, and takes it down. */
export function filmOf(prepared: PreparedRun, seed: number): Trace {
  const play = new Simulation(prepared, seed);
  const camera = new Camera(play);
  const log = new ExchangeLog(play.zeroUs - LEAD_MS * 1000);
  play.cluster.world.traffic = log;
  play.runTo(-LEAD_MS * 1000);
  camera.shoot();
  const everyUs = Math.max(PROBE_EVERY_US, Math.ceil(play.endUs / PROBES_MAX));
  const shoot = () => camera.shoot();
  for (let us = everyUs - LEAD_MS * 1000; us < play.endUs; us += everyUs) play.at(us, shoot);
  let isNews = false;
  const hear = () => {
    isNews = true;
  };
  play.bus.on('announce', hear);
  play.bus.on('acted', hear);
  while (play.step()) {
    if (isNews) camera.shoot();
    isNews = false;
  }
  camera.shoot();
  const { servers, sentinels, clients } = camera.end();
  const names = play.cluster.world.state.processes.map(({ name }) => name);
  const nameOf = (host: string, port: number, from: string) =>
    nodeAt(play.cluster, { host, port }, from) ?? host;
  const messages = messageTable(log.exchanges, names, play.zeroUs, nameOf);
  return { document: play.document(), servers, sentinels, clients, messages };
}

class Camera {
  readonly #play: Simulation;
  readonly #servers: Record<string, Track<ServerShot>> = {};
  readonly #sentinels: Record<string, Record<string, Opinion>> = {};
  readonly #clients: Record<string, Track<ClientShot>> = {};
  /** Sentinel and master → since when nothing is heard. */
  readonly #silences = new Map<Opinion, number>();
  readonly #serverOf: ReturnType<typeof notedIn>;

  constructor(play: Simulation) {
    this.#play = play;
    this.#serverOf = notedIn(play.cluster);
    const { deployment, clients } = play.cluster.scenario;
    for (const { name } of deployment.redis) this.#servers[name] = [];
    for (const { name, config } of deployment.sentinels)
      this.#sentinels[name] = Object.fromEntries(config.masters.map((master) => [master.name, newOpinion()]));
    for (const { name } of clients) if (play.cluster.processByName.has(name)) this.#clients[name] = [];
  }

  shoot(): void {
    const { cluster, zeroUs, nowUs } = this.#play;
    const t = toMs(nowUs);
    for (const [name, track] of Object.entries(this.#servers))
      add(track, t, serverShot(cluster, name, processOf(cluster, name)));
    for (const [name, track] of Object.entries(this.#clients))
      add(track, t, clientShot(cluster, name, processOf(cluster, name), this.#serverOf));
    for (const [name, opinions] of Object.entries(this.#sentinels)) {
      const shots = sentinelShots(cluster, name, processOf(cluster, name), zeroUs);
      for (const master of shots.keys()) opinions[master] ??= newOpinion();
      for (const [master, opinion] of Object.entries(opinions)) {
        const seen = shots.get(master);
        add(opinion.track, t, seen?.shot ?? null);
        this.#listen(opinion, seen?.silentSince ?? null, t);
      }
    }
  }

  #listen(opinion: Opinion, since: number | null, t: number): void {
    const before = this.#silences.get(opinion);
    if (before === since) return;
    const isLong = before !== undefined && t - before >= shortestSilence(opinion);
    if (isLong) opinion.silences.push([before, t]);
    if (since === null) this.#silences.delete(opinion);
    else this.#silences.set(opinion, since);
  }

  end(): Pick<Trace, 'servers' | 'sentinels' | 'clients'> {
    const t = toMs(this.#play.nowUs);
    for (const opinions of Object.values(this.#sentinels))
      for (const opinion of Object.values(opinions)) this.#listen(opinion, null, t);
    return { servers: this.#servers, sentinels: this.#sentinels, clients: this.#clients };
  }
}

function shortestSilence({ track }: Opinion): number {
  return Math.min(SHORTEST_SILENCE_MS, track.findLast(({ shot }) => shot !== null)?.shot?.downAfterMs ?? 0);
}

function newOpinion(): Opinion {
  return { track: [], silences: [] };
}

/**
 * The containers of a project while they start. Their scripts run in a time of their own, one at a time: who sleeps or asks
 * lets all others go on up to that time, and meets the servers that have started by then.
 */
import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import type { Awaited, Container, Failure, Need, Start, StartedServer } from '../container.ts';
import { type Running, runningOf } from './running.ts';

/** Docker starts what depends on a container after it. */
const AFTER_NEEDED_S = 0.5;
/** A question takes a process and a connection. */
const QUESTION_S = 0.02;

/** A container and how far it is. */
export interface Player {
  readonly container: Container;
  phase: 'created' | 'running' | 'settled';
  failure: Failure | null;
  servers: Running[];
  /** Of its last question that did not let it go on. */
  asked: Awaited | null;
  /** How often it has asked whom since anything last changed. */
  readonly questions: Map<string, number>;
  /** By redis-cli. */
  hasAsked: boolean;
}

/** Scripts that give up by themselves do so before. */
const QUESTIONS_MAX = 150;
/** Once all have started nothing changes any more. */
const LATE_QUESTIONS_MAX = 10;

interface Turn {
  readonly atS: number;
  /** Who asks does so after all that starts in the same moment. */
  readonly isQuestion: boolean;
  readonly go: () => void;
}

function isBefore(a: Turn, b: Turn): boolean {
  return a.atS === b.atS ? !a.isQuestion && b.isQuestion : a.atS < b.atS;
}

const LOOPBACK = /^(?:|localhost|127\.0\.0\.\d+|0\.0\.0\.0|::1)$/;

export class StartupScheduler {
  readonly players: readonly Player[];
  #agenda: Turn[] = [];
  /** Containers that have ended, and start again once something has changed. */
  #patient: ((hasChanged: boolean) => void)[] = [];
  #nowS = 0;
  /** All have started, or never will. */
  isOver = false;
  #paused = () => {};

  constructor(containers: readonly Container[]) {
    this.players = containers.map((container) => ({
      container,
      phase: 'created',
      failure: null,
      servers: [],
      asked: null,
      questions: new Map(),
      hasAsked: false,
    }));
  }

  /** Starts all, each when what it needs is there; `start` is done when a container serves, or has ended. */
  async play(start: (player: Player) => Promise<Start>): Promise<void> {
    const left = new Set(this.players);
    const call = (player: Player, afterS: number) => {
      left.delete(player);
      const go = () => this.#start(player, start);
      this.#agenda.push({ atS: this.#nowS + afterS, isQuestion: false, go });
    };
    for (;;) {
      for (const player of left) {
        const { needs } = player.container.site;
        if (needs.every((need) => this.#isMet(need))) call(player, needs.length === 0 ? 0 : AFTER_NEEDED_S);
      }
      const next = this.#next();
      const [waiting] = left;
      if (next !== null) await this.#until(next);
      // Nobody will ever let it start: what it has in it is still worth knowing.
      else if (waiting !== undefined) call(waiting, 0);
      else break;
    }
    this.isOver = true;
  }

  async #start(player: Player, start: (player: Player) => Promise<Start>): Promise<void> {
    player.phase = 'running';
    const { servers, failure } = await start(player);
    player.phase = 'settled';
    player.failure = failure;
    if (servers.length === 0) player.servers = [];
    if (failure?.why !== 'endless') this.#changed();
    this.#paused();
  }

  /** What comes next, and time with it; when nothing does, whoever is patient learns it. */
  #next(): (() => void) | null {
    if (this.#agenda.length === 0) {
      const patient = this.#patient.shift();
      return patient === undefined ? null : () => patient(false);
    }
    const next = this.#agenda.reduce((first, turn) => (isBefore(turn, first) ? turn : first));
    this.#agenda = this.#agenda.filter((turn) => turn !== next);
    this.#nowS = next.atS;
    return next.go;
  }

  /** Lets one go on until it sleeps, asks, serves or ends. */
  #until(go: () => void): Promise<void> {
    return new Promise((resolve) => {
      this.#paused = resolve;
      go();
    });
  }

  #isMet({ service, until }: Need): boolean {
    return this.players
      .filter(({ container }) => container.site.service === service)
      .every(({ phase, failure, servers }) => {
        if (until === 'started') return phase !== 'created';
        if (failure?.why === 'other-program') return true;
        return until === 'healthy' ? servers.length > 0 : failure?.why === 'ended' && failure.status === 0;
      });
  }

  /** Lets time pass for the one whose turn it is. */
  pass(seconds: number, isQuestion = false): Promise<void> {
    if (this.isOver) return Promise.resolve();
    return new Promise((go) => {
      this.#agenda.push({ atS: this.#nowS + seconds, isQuestion, go });
      this.#paused();
    });
  }

  /** Waits until one more server has started; false: none will. */
  change(): Promise<boolean> {
    if (this.isOver) return Promise.resolve(false);
    return new Promise((resolve) => {
      this.#patient.push(resolve);
      this.#paused();
    });
  }

  /** Its script runs, perhaps once more. */
  begin(player: Player): void {
    player.asked = null;
    player.questions.clear();
    if (!this.isOver) player.servers = [];
  }

  serve(player: Player, server: StartedServer): void {
    if (this.isOver) return;
    const running = runningOf(server, player.container, this.#nowS);
    if (running === null) return;
    player.servers.push(running);
    this.#changed();
    for (const wake of this.#patient) {
      this.#agenda.push({ atS: this.#nowS + AFTER_NEEDED_S, isQuestion: false, go: () => wake(true) });
    }
    this.#patient = [];
  }

  #changed(): void {
    for (const { questions } of this.players) questions.clear();
  }

  /** Whether one has asked the same server so often that nothing will come of it. */
  isPointless({ questions }: Player, host: string, port: number): boolean {
    const place = `${host}:${port}`;
    const times = (questions.get(place) ?? 0) + 1;
    questions.set(place, times);
    return times > (this.isOver ? LATE_QUESTIONS_MAX : QUESTIONS_MAX);
  }

  /** Since the first container started. */
  get nowS(): number {
    return this.#nowS;
  }

  /** How long a server has run, in s. */
  ageOf({ sinceS }: Running): number {
    return this.#nowS - sinceS;
  }

  get running(): readonly Running[] {
    return this.players.flatMap(({ servers }) => servers);
  }

  /** The containers that a name or an address leads to, and the port there. */
  #behind({ site, hosts, hostname }: Container, name: string, port: number): [readonly Player[], number] {
    const host = site.extraHosts.get(name) ?? name;
    const isOwn = LOOPBACK.test(host) || host === hostname;
    const wanted = hosts.get(host) ?? [host];
    const there = this.players.filter(({ container: { site: other } }) =>
      isOwn ? other.machine === site.machine : other.addresses.some((address) => wanted.includes(address)),
    );
    const listens = (player: Player) => player.servers.some(({ config }) => config.port === port);
    const isHosts = isOwn ? site.machine === HOST_NETWORK : there.length === 0 && !hosts.has(host);
    if (!isHosts || there.some(listens)) return [there, port];
    const behind = this.players.find(({ container }) => container.site.published.has(port));
    if (behind !== undefined) return [[behind], behind.container.site.published.get(port)!];
    const beside = this.players.filter(
      (player) => player.container.site.machine === HOST_NETWORK && listens(player),
    );
    return [beside.length > 0 ? beside : there, port];
  }

  /** The server that answers a question from a container, or why none does; null: somebody of whom nothing is known. */
  async ask(from: Container, host: string, port: number): Promise<Running | Awaited | null> {
    await this.pass(QUESTION_S, true);
    return this.serverAt(from, host, port) ?? this.#whyNobody(from, host, port);
  }

  serverAt(from: Container, host: string, port: number): Running | null {
    const [players, inside] = this.#behind(from, host, port);
    const servers = players.flatMap((player) => player.servers);
    return servers.find(({ config }) => config.port === inside) ?? null;
  }

  #whyNobody(from: Container, host: string, port: number): Awaited | null {
    const [[other]] = this.#behind(from, host, port);
    if (other === undefined) {
      const isKnown = from.hosts.has(host) || from.site.extraHosts.has(host);
      const isElsewhere = isKnown || /^(?!tasks\.).*\./.test(host);
      return isElsewhere ? null : { host, port, container: null, why: 'unknown', what: '' };
    }
    const { phase, failure, servers, asked } = other;
    const { name, needs } = other.container.site;
    if (failure?.why === 'other-program') return null;
    const awaited = { host, port, container: name };
    if (phase === 'created') {
      const need = needs.find((each) => !this.#isMet(each));
      return { ...awaited, why: 'not-started', what: need?.service ?? '' };
    }
    if (servers.length > 0) {
      return { ...awaited, why: 'no-server', what: servers.map(({ config }) => config.port).join(', ') };
    }
    const isStarting = phase === 'running' || failure?.why === 'endless';
    return isStarting && asked !== null && other.container !== from
      ? { ...awaited, why: 'waits', what: asked.container ?? asked.host }
      : { ...awaited, why: 'ended', what: '' };
  }
}

/** Hears what a client says and is told, and notes each long wait: for whom, and what ended it. */
import type { Task } from '../../../models/client/tasks.ts';
import type { Message, Request } from '../../../models/commands.ts';
import type { ConnectionId, Host, KeepAlive } from '../../../models/process.ts';
import type { Program } from '../../engine/program.ts';

/** Shorter waits need no explanation. */
const SHORTEST_US = 1_000_000;

/** What a client waited for, with the `address:port` of whoever was to give it. */
export interface Awaited {
  readonly place: string;
  readonly what: 'reply' | 'connection' | 'message';
  /** Only of a reply. */
  readonly command: string;
}

/** What ends a wait: something that comes over a connection, how one ends, or a timer of the client. */
export type Waker = 'answer' | 'closed' | 'reset' | 'timed-out' | 'failed' | 'timer';

export interface Wait {
  readonly fromUs: number;
  /** Null: it goes on. */
  readonly untilUs: number | null;
  /** Null: it had paused. */
  readonly awaited: Awaited | null;
  readonly waker: Waker | null;
  /** The `address:port` of whoever ended it. */
  readonly by: string;
  /** The error that came as the answer. */
  readonly error: string;
  /** No timer was set that could have ended it. */
  readonly isEndless: boolean;
}

interface Line {
  readonly place: string;
  isOpen: boolean;
  /** Commands without a reply, oldest first. */
  readonly unanswered: string[];
  /** It carries the application's own requests. */
  isForWork: boolean;
}

interface Turn {
  readonly waker: Waker;
  readonly connection: ConnectionId;
  readonly message?: Message;
}

const BY_ITSELF: Turn = { waker: 'timer', connection: 0 };

export class Ear {
  readonly waits: Wait[] = [];
  readonly #task: Task;
  /** In the order of their last use. */
  readonly #lines = new Map<ConnectionId, Line>();
  #sinceUs = -1;
  #wakeUs = Number.POSITIVE_INFINITY;
  #hasActed = false;

  constructor(task: Task) {
    this.#task = task;
  }

  /** Everything of one stimulus. */
  during<Result>(turn: Turn, host: Host, act: () => Result): Result {
    const awaited = this.#awaited();
    // Whatever it does meanwhile, it waits on for as long as that connection owes it something.
    const isOwed = () => awaited !== null && this.#awaited()?.connection === awaited.connection;
    const isEndless = this.#wakeUs === Number.POSITIVE_INFINITY;
    const by = this.#lines.get(turn.connection)?.place ?? '';
    const isOver = awaited !== null && turn.connection === awaited.connection;
    this.#note(turn);
    this.#hasActed = false;
    const result = act();
    if (!isOver && (!this.#hasActed || isOwed())) return result;
    const { nowUs } = host;
    if (this.#sinceUs >= 0 && nowUs - this.#sinceUs >= SHORTEST_US) {
      const error = turn.message?.kind === 'error' ? turn.message.text : '';
      const { waker } = turn;
      this.waits.push({ fromUs: this.#sinceUs, untilUs: nowUs, awaited, waker, by, error, isEndless });
    }
    this.#sinceUs = nowUs;
    return result;
  }

  /** What it waits for now, if it has for long. */
  pending(nowUs: number): Wait[] {
    if (this.#sinceUs < 0 || nowUs - this.#sinceUs < SHORTEST_US) return [];
    const isEndless = this.#wakeUs === Number.POSITIVE_INFINITY;
    const rest = { waker: null, by: '', error: '', isEndless };
    return [{ fromUs: this.#sinceUs, untilUs: null, awaited: this.#awaited(), ...rest }];
  }

  // --- What the client does ---------------------------------------------------------------------------------------

  connects(connection: ConnectionId, place: string): void {
    this.#lines.set(connection, { place, isOpen: false, unanswered: [], isForWork: false });
    this.#hasActed = true;
  }

  sends(connection: ConnectionId, request: Request): void {
    this.#hasActed = true;
    const line = this.#lines.get(connection);
    if (line === undefined) return;
    line.unanswered.push(request.kind);
    line.isForWork ||= this.#isWork(request);
    this.#lines.delete(connection);
    this.#lines.set(connection, line);
  }

  closes(connection: ConnectionId): void {
    if (this.#lines.delete(connection)) this.#hasActed = true;
  }

  wakesAt(timeUs: number): void {
    this.#wakeUs = timeUs;
  }

  #isWork(request: Request): boolean {
    const { command, name } = this.#task;
    if (request.kind === 'SUBSCRIBE') return request.channels.includes(name);
    return request.kind === command;
  }

  // --- What it is told --------------------------------------------------------------------------------------------

  #note({ waker, connection, message }: Turn): void {
    const line = this.#lines.get(connection);
    if (line === undefined) return;
    if (waker !== 'answer') this.#lines.delete(connection);
    else if (message === undefined) line.isOpen = true;
    else if (message.kind !== 'message') line.unanswered.shift();
  }

  /** The work comes first, then what was begun last. */
  #awaited(): (Awaited & { readonly connection: ConnectionId }) | null {
    const lines = [...this.#lines].reverse();
    const [found] = [
      ...lines.filter(([, { isForWork }]) => isForWork),
      ...lines.filter(([, { isForWork }]) => !isForWork),
    ].filter(
      ([, line]) => !line.isOpen || line.unanswered.length > 0 || (line.isForWork && this.#isListener()),
    );
    if (found === undefined) return null;
    const [connection, { place, isOpen, unanswered }] = found;
    const command = unanswered[0] ?? '';
    const what = isOpen ? (command === '' ? 'message' : 'reply') : 'connection';
    return { connection, place, what, command };
  }

  #isListener(): boolean {
    return this.#task.command === 'SUBSCRIBE';
  }
}

/** The host of a client, with somebody who listens. */
class HeardHost implements Host {
  /** Of the stimulus under way. */
  real!: Host;
  readonly #ear: Ear;

  constructor(ear: Ear) {
    this.#ear = ear;
  }

  get nowUs() {
    return this.real.nowUs;
  }
  get wallUs() {
    return this.real.wallUs;
  }
  get name() {
    return this.real.name;
  }
  get address() {
    return this.real.address;
  }

  connect(address: string, port: number, keepAlive?: KeepAlive | null): ConnectionId {
    const connection = this.real.connect(address, port, keepAlive);
    this.#ear.connects(connection, `${address}:${port}`);
    return connection;
  }

  send(connection: ConnectionId, message: Message): void {
    this.#ear.sends(connection, message as Request);
    this.real.send(connection, message);
  }

  close(connection: ConnectionId): void {
    this.#ear.closes(connection);
    this.real.close(connection);
  }

  abandon(connection: ConnectionId): void {
    this.#ear.closes(connection);
    this.real.abandon(connection);
  }

  wakeAt(timeUs: number): void {
    this.#ear.wakesAt(timeUs);
    this.real.wakeAt(timeUs);
  }

  resolve(hostName: string) {
    return this.real.resolve(hostName);
  }
  peerAddress(connection: ConnectionId) {
    return this.real.peerAddress(connection);
  }
  localAddress(connection: ConnectionId) {
    return this.real.localAddress(connection);
  }
  announce(...said: Parameters<Host['announce']>) {
    this.real.announce(...said);
  }
  stall(durationUs: number) {
    this.real.stall(durationUs);
  }
  get isLogRead() {
    return this.real.isLogRead;
  }
  log(line: string) {
    this.real.log(line);
  }

  diskWritable() {
    return this.real.diskWritable();
  }
  stream(concern: string) {
    return this.real.stream(concern);
  }
  exit(status: number) {
    this.real.exit(status);
  }
}

/** The same client, which does the same. */
export function overheard(client: Program, ear: Ear): Program {
  const { behaviour } = client;
  const heard = new HeardHost(ear);
  const during = <Result>(turn: Turn, host: Host, act: (host: Host) => Result): Result => {
    heard.real = host;
    return ear.during(turn, host, () => act(heard));
  };
  return {
    ...client,
    behaviour: {
      ...behaviour,
      boot: (spec, disk, host) => during(BY_ITSELF, host, (own) => behaviour.boot(spec, disk, own)),
      wake: (state, host) => during(BY_ITSELF, host, (own) => behaviour.wake(state, own)),
      connected: (state, host, connection) =>
        during({ waker: 'answer', connection }, host, (own) => behaviour.connected(state, own, connection)),
      failed: (state, host, connection, reason) =>
        during({ waker: 'failed', connection }, host, (own) =>
          behaviour.failed(state, own, connection, reason),
        ),
      closed: (state, host, connection, reason) =>
        during({ waker: reason, connection }, host, (own) =>
          behaviour.closed(state, own, connection, reason),
        ),
      receive: (state, host, connection, message) =>
        during({ waker: 'answer', connection, message }, host, (own) =>
          behaviour.receive(state, own, connection, message),
        ),
    },
  };
}

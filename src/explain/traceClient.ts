/**
 * Traces a client's traffic and records each long wait: what the client waited for and what ended the wait.
 */
import type { Task } from '../../models/client/tasks.ts';
import type { Message, Request } from '../../models/commands.ts';
import type { ConnectionId, Host, KeepAlive } from '../../models/process.ts';
import type { Program } from '../engine/worldPlan.ts';

/** Shorter waits are not recorded, because they need no explanation. */
const MIN_WAIT_US = 1_000_000;

/** What a client waited for, and the `address:port` of the server that should have provided it. */
export interface WaitTarget {
  readonly endpoint: string;
  readonly what: 'reply' | 'connection' | 'message';
  /** The command whose reply is awaited. Empty for other waits. */
  readonly command: string;
}

/** What ended a wait: input on a connection, the end or failure of a connection, or a timer of the client. */
export type WaitEndCause = 'answer' | 'closed' | 'reset' | 'timed-out' | 'failed' | 'timer';

export interface Wait {
  readonly fromUs: number;
  /** Null if the client is still waiting. */
  readonly untilUs: number | null;
  /** Null if the client was only waiting for its own timer, such as a retry delay. */
  readonly awaited: WaitTarget | null;
  readonly endCause: WaitEndCause | null;
  /** The `address:port` of the connection that ended the wait. Empty for a timer. */
  readonly by: string;
  /** The error reply that ended the wait, or an empty string. */
  readonly error: string;
  /** True if the client had no timer set that could have ended the wait. */
  readonly hasNoTimeout: boolean;
}

interface TracedConnection {
  readonly endpoint: string;
  isOpen: boolean;
  /** Commands without a reply, oldest first. */
  readonly unanswered: string[];
  /** True if the connection carries the application's own commands, as opposed to discovery traffic. */
  isApplication: boolean;
}

interface ClientStimulus {
  readonly endCause: WaitEndCause;
  readonly connection: ConnectionId;
  readonly message?: Message;
}

const TIMER_STIMULUS: ClientStimulus = { endCause: 'timer', connection: 0 };

export class WaitTracker {
  readonly waits: Wait[] = [];
  readonly #task: Task;
  /** The client's connections, least recently used first. */
  readonly #connections = new Map<ConnectionId, TracedConnection>();
  #sinceUs = -1;
  #wakeUs = Number.POSITIVE_INFINITY;
  #hasActed = false;

  constructor(task: Task) {
    this.#task = task;
  }

  /**
   * Runs the client's handler for one stimulus (a message, a connection event or a timer), and records the
   * wait if the stimulus ended a long one.
   */
  trackStimulus<Result>(stimulus: ClientStimulus, host: Host, handler: () => Result): Result {
    const awaited = this.#awaited();
    // The wait continues while the same connection is still awaited, whatever else the client does.
    const isStillAwaited = () => awaited !== null && this.#awaited()?.connection === awaited.connection;
    const hasNoTimeout = this.#wakeUs === Number.POSITIVE_INFINITY;
    const by = this.#connections.get(stimulus.connection)?.endpoint ?? '';
    const isOver = awaited !== null && stimulus.connection === awaited.connection;
    this.#recordInput(stimulus);
    this.#hasActed = false;
    const result = handler();
    if (!isOver && (!this.#hasActed || isStillAwaited())) return result;
    const { nowUs } = host;
    if (this.#sinceUs >= 0 && nowUs - this.#sinceUs >= MIN_WAIT_US) {
      const error = stimulus.message?.kind === 'error' ? stimulus.message.text : '';
      const { endCause } = stimulus;
      this.waits.push({ fromUs: this.#sinceUs, untilUs: nowUs, awaited, endCause, by, error, hasNoTimeout });
    }
    this.#sinceUs = nowUs;
    return result;
  }

  /** Returns the wait in progress, if it is already long enough to record. */
  pending(nowUs: number): Wait[] {
    if (this.#sinceUs < 0 || nowUs - this.#sinceUs < MIN_WAIT_US) return [];
    const hasNoTimeout = this.#wakeUs === Number.POSITIVE_INFINITY;
    const rest = { endCause: null, by: '', error: '', hasNoTimeout };
    return [{ fromUs: this.#sinceUs, untilUs: null, awaited: this.#awaited(), ...rest }];
  }

  /** A client does not wait while it is stopped. */
  onBoot(): void {
    this.#connections.clear();
    this.#sinceUs = -1;
  }

  // --- Client output

  onConnect(connection: ConnectionId, endpoint: string): void {
    this.#connections.set(connection, { endpoint, isOpen: false, unanswered: [], isApplication: false });
    this.#hasActed = true;
  }

  onSend(connection: ConnectionId, request: Request): void {
    this.#hasActed = true;
    const traced = this.#connections.get(connection);
    if (traced === undefined) return;
    traced.unanswered.push(request.kind);
    traced.isApplication ||= this.#isApplicationRequest(request);
    this.#connections.delete(connection);
    this.#connections.set(connection, traced);
  }

  onClose(connection: ConnectionId): void {
    if (this.#connections.delete(connection)) this.#hasActed = true;
  }

  onWakeAt(timeUs: number): void {
    this.#wakeUs = timeUs;
  }

  #isApplicationRequest(request: Request): boolean {
    const { command, name } = this.#task;
    if (request.kind === 'SUBSCRIBE') return request.channels.includes(name);
    return request.kind === command;
  }

  // --- Client input

  #recordInput({ endCause, connection, message }: ClientStimulus): void {
    const traced = this.#connections.get(connection);
    if (traced === undefined) return;
    if (endCause !== 'answer') this.#connections.delete(connection);
    else if (message === undefined) traced.isOpen = true;
    else if (message.kind !== 'message') traced.unanswered.shift();
  }

  /**
   * Returns what the client is waiting for. Application connections take priority, then the most recently
   * used.
   */
  #awaited(): (WaitTarget & { readonly connection: ConnectionId }) | null {
    const connections = [...this.#connections].reverse();
    const [found] = [
      ...connections.filter(([, { isApplication }]) => isApplication),
      ...connections.filter(([, { isApplication }]) => !isApplication),
    ].filter(
      ([, traced]) =>
        !traced.isOpen || traced.unanswered.length > 0 || (traced.isApplication && this.#isSubscriber()),
    );
    if (found === undefined) return null;
    const [connection, { endpoint, isOpen, unanswered }] = found;
    const command = unanswered[0] ?? '';
    const what = isOpen ? (command === '' ? 'message' : 'reply') : 'connection';
    return { connection, endpoint, what, command };
  }

  #isSubscriber(): boolean {
    return this.#task.command === 'SUBSCRIBE';
  }
}

/** Wraps a client's host and reports the client's output to a {@link WaitTracker}. */
class TracingHost implements Host {
  /** The underlying host for the current stimulus. */
  real!: Host;
  readonly #tracker: WaitTracker;

  constructor(tracker: WaitTracker) {
    this.#tracker = tracker;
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
    this.#tracker.onConnect(connection, `${address}:${port}`);
    return connection;
  }

  send(connection: ConnectionId, message: Message): void {
    this.#tracker.onSend(connection, message as Request);
    this.real.send(connection, message);
  }

  close(connection: ConnectionId): void {
    this.#tracker.onClose(connection);
    this.real.close(connection);
  }

  abandon(connection: ConnectionId): void {
    this.#tracker.onClose(connection);
    this.real.abandon(connection);
  }

  wakeAt(timeUs: number): void {
    this.#tracker.onWakeAt(timeUs);
    this.real.wakeAt(timeUs);
  }

  resolve(hostName: string) {
    return this.real.resolve(hostName);
  }
  outputFlow(connection: ConnectionId) {
    return this.real.outputFlow(connection);
  }
  peerAddress(connection: ConnectionId) {
    return this.real.peerAddress(connection);
  }
  localAddress(connection: ConnectionId) {
    return this.real.localAddress(connection);
  }
  announce(...args: Parameters<Host['announce']>) {
    this.real.announce(...args);
  }
  stall(durationUs: number) {
    this.real.stall(durationUs);
  }
  get isLogRead() {
    return this.real.isLogRead;
  }
  log(traced: string) {
    this.real.log(traced);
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

/** Wraps a client program so that `tracker` sees its traffic. The client's behaviour does not change. */
export function traceClient(client: Program, tracker: WaitTracker): Program {
  const { behaviour } = client;
  const tracingHost = new TracingHost(tracker);
  const track = <Result>(stimulus: ClientStimulus, host: Host, handler: (host: Host) => Result): Result => {
    tracingHost.real = host;
    return tracker.trackStimulus(stimulus, host, () => handler(tracingHost));
  };
  return {
    ...client,
    behaviour: {
      ...behaviour,
      boot(spec, disk, host) {
        tracker.onBoot();
        return track(TIMER_STIMULUS, host, (tracedHost) => behaviour.boot(spec, disk, tracedHost));
      },
      wake: (state, host) => track(TIMER_STIMULUS, host, (tracedHost) => behaviour.wake(state, tracedHost)),
      connected: (state, host, connection) =>
        track({ endCause: 'answer', connection }, host, (tracedHost) =>
          behaviour.connected(state, tracedHost, connection),
        ),
      failed: (state, host, connection, reason) =>
        track({ endCause: 'failed', connection }, host, (tracedHost) =>
          behaviour.failed(state, tracedHost, connection, reason),
        ),
      closed: (state, host, connection, reason) =>
        track({ endCause: reason, connection }, host, (tracedHost) =>
          behaviour.closed(state, tracedHost, connection, reason),
        ),
      receive: (state, host, connection, message) =>
        track({ endCause: 'answer', connection, message }, host, (tracedHost) =>
          behaviour.receive(state, tracedHost, connection, message),
        ),
    },
  };
}

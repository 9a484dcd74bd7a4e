/** Detects Sentinel events whose line is cut off or wrapped, and completes them from earlier lines. */
import { parseInstance, parseSwitch } from '../../domain/runResult/eventPayloads.ts';

/** An event as logged, with addresses and ids not yet replaced by node names. */
export interface LoggedEvent {
  readonly event: string;
  readonly message: string;
}

const MASTER = String.raw`master \S+ \S* \d{1,5}`;
const MEMBER = String.raw`(?:slave|sentinel) \S+ \S* \d{1,5} @ \S+ \S* \d{1,5}`;
const ANY_INSTANCE = new RegExp(`^(?:${MASTER}|${MEMBER})(?: |$)`);
const PAYLOADS: ReadonlyMap<string, RegExp> = new Map([
  ['+switch-master', /^\S+ \S* \d{1,5} \S* \d{1,5}(?: |$)/],
  ['+new-epoch', /^\d+(?: |$)/],
  ['+vote-for-leader', /^\S+ \d+(?: |$)/],
  ['+monitor', new RegExp(String.raw`^${MASTER} quorum \d+(?: |$)`)],
  ['+odown', new RegExp(String.raw`^${MASTER} #quorum \d+/\d+(?: |$)`)],
]);
const WITHOUT_INSTANCE = /^[+-](?:tilt|script-\w+)$/;

/** Whether the message has all the fields of its event. */
export function isComplete({ event, message }: LoggedEvent): boolean {
  if (!/^[+-]/.test(event) || WITHOUT_INSTANCE.test(event)) return true;
  return (PAYLOADS.get(event) ?? ANY_INSTANCE).test(message);
}

/** Reporters replace ports as well as addresses. The events stay usable with port 0. */
function withoutMaskedPorts(message: string): string {
  return message.replace(/(?<=\S )(?:[xX*]{2,5}|<?(?:port|PORT)>?)(?= |$)/g, (word, at: number) => {
    const index = message.slice(0, at).split(' ').length - 1;
    const isInstance = /^(?:master|slave|sentinel) /.test(message);
    return (isInstance ? index === 3 || index === 7 : index === 2 || index === 4) ? '0' : word;
  });
}

/** Completes the events of one Sentinel's log. It must see them in order. */
export class EventCompleter {
  /** Master name → `<name> <host> <port>`, as the Sentinel last logged it. */
  private readonly masters = new Map<string, string>();
  /** Host → the port with which it was last seen as a server. */
  private readonly ports = new Map<string, string>();
  /** The payloads of the instances that are marked as down. A `-sdown` can only be about one of them. */
  private readonly down = new Set<string>();

  /** The event, completed if only one ending fits. Null if too much is missing. */
  complete({ event, message: logged }: LoggedEvent): LoggedEvent | null {
    if (!/^[+-]/.test(event)) return { event, message: logged };
    const isWhole = isComplete({ event, message: logged });
    const message = isWhole
      ? this.withWholePort(logged)
      : this.guessEnding(event, withoutMaskedPorts(logged));
    if (message === null) return null;
    this.learn(event, message);
    return { event, message };
  }

  /** No server listens below port 1000, so `63` after a known host is the start of its port. */
  private withWholePort(message: string): string {
    const [, host = '', digits = ''] = / (\S+) (\d{1,3})$/.exec(message.slice(-300)) ?? [];
    const port = this.ports.get(host);
    return digits !== '' && port?.startsWith(digits) ? message + port.slice(digits.length) : message;
  }

  private guessEnding(event: string, message: string): string | null {
    if (isComplete({ event, message })) return message;
    const ended = event === '-sdown' ? [...this.down].filter((each) => each.startsWith(message)) : [];
    // Another instance may have been down before the log begins, so its name must be whole, or an ID.
    if (ended.length === 1 && /^(?:\w+ \S+ |sentinel [0-9a-f]{8})/.test(message)) return ended[0]!;
    if (event === '+switch-master') {
      const port = this.ports.get(message.split(' ')[3] ?? '');
      // The host itself may be cut, as 10.0.0.1 from 10.0.0.12.
      const isPrefix = (host: string) => host.startsWith(message.split(' ')[3]!);
      return port !== undefined && [...this.ports.keys()].filter(isPrefix).length === 1
        ? `${message} ${port}`
        : null;
    }
    if (message.startsWith('master ') && ANY_INSTANCE.test(message)) return this.withWholePort(message);
    const [type = '', name = '', ...rest] = message.split(' ');
    const [, host, port] = /^\[?(.*?)\]?:(\d{4,5})$/.exec(name) ?? [];
    const own = type === 'slave' && port !== undefined ? [host, port] : rest.slice(0, 2);
    const start = type === 'master' ? 'master' : `${[type, name, ...own].join(' ')} @`;
    const fits = [...this.masters.values()]
      .map((master) => `${start} ${master}`)
      .filter((whole) => name !== '' && whole.startsWith(message) && ANY_INSTANCE.test(whole));
    if (fits.length === 1) return fits[0]!;
    // The id, or its start, still says who sent the configuration.
    return event === '+config-update-from' && name.length >= 8 ? `sentinel ${name}` : null;
  }

  private learn(event: string, message: string): void {
    if (event === '+sdown') this.down.add(message);
    else if (event === '-sdown') this.down.delete(message);
    if (event === '+switch-master') {
      const { master, to, toPort } = parseSwitch(message);
      this.masters.set(master, `${master} ${to} ${toPort}`);
      return;
    }
    const { type, host, port, master, masterHost, masterPort } = parseInstance(message);
    if (master === '') return;
    this.masters.set(master, `${master} ${masterHost} ${masterPort}`);
    if (type === 'slave') this.ports.set(host, port);
    this.ports.set(masterHost, masterPort);
  }
}

/** The payloads of events (S-EVENT-2). Messages recur, within a run and from run to run: each text is read once. */

/** `<type> <name> <host> <port>[ @ <master-name> <master-host> <master-port>]`, and what follows. */
export interface InstancePayload {
  /** Empty when the message is no such payload. */
  readonly type: 'master' | 'slave' | 'sentinel' | '';
  /** Of a master its name, of a replica its address, of a Sentinel its id. */
  readonly name: string;
  /** The node that the payload is about. */
  readonly host: string;
  readonly port: string;
  /** Its master, or itself; empty when the message does not tell. */
  readonly master: string;
  readonly masterHost: string;
  readonly masterPort: string;
  readonly rest: readonly string[];
}

const NOBODY: InstancePayload = {
  type: '',
  name: '',
  host: '',
  port: '',
  master: '',
  masterHost: '',
  masterPort: '',
  rest: [],
};

export const parseInstance = once((message): InstancePayload => {
  const [type, name = '', host = '', port, ...more] = message.split(' ');
  if ((type !== 'master' && type !== 'slave' && type !== 'sentinel') || !isPort(port)) return NOBODY;
  const about: InstancePayload = { ...NOBODY, type, name, host, port, rest: more };
  if (type === 'master') return { ...about, master: name, masterHost: host, masterPort: port };
  const [at, master = '', masterHost = '', masterPort, ...rest] = more;
  return at === '@' && isPort(masterPort) ? { ...about, master, masterHost, masterPort, rest } : about;
});

/** `<master-name> <old-host> <old-port> <new-host> <new-port>`; all empty when the message is no such payload. */
export interface SwitchPayload {
  readonly master: string;
  readonly from: string;
  readonly fromPort: string;
  readonly to: string;
  readonly toPort: string;
}

export const parseSwitch = once((message): SwitchPayload => {
  const [master = '', from = '', fromPort, to = '', toPort] = message.split(' ');
  if (!isPort(fromPort) || !isPort(toPort)) return { master: '', from: '', fromPort: '', to: '', toPort: '' };
  return { master, from, fromPort, to, toPort };
});

/** `<candidate> <epoch>`. */
export const parseVote = once((message): { readonly candidate: string; readonly epoch: number } => {
  const [candidate = '', epoch = 0] = message.split(' ');
  return { candidate, epoch: Number(epoch) };
});

/** The end of an `+odown`, `#quorum 2/2`: how many agree, and how many are needed; null without it. */
export const parseQuorum = once((message): { readonly agree: number; readonly needed: number } | null => {
  const [, agree, needed] = /#quorum (\d+)\/(\d+)/.exec(message) ?? [];
  return needed === undefined ? null : { agree: Number(agree), needed: Number(needed) };
});

/** Of a `next-failover-delay`: when an attempt may begin, in ms after time zero; null when the message does not tell. */
export function parseDelay(message: string): number | null {
  const t = Number(message);
  return message === '' || Number.isNaN(t) ? null : t;
}

function isPort(word: string | undefined): word is string {
  return word !== undefined && /^\d{1,5}$/.test(word);
}

const MOST_KNOWN = 5000;

function once<Payload>(read: (message: string) => Payload): (message: string) => Payload {
  const known = new Map<string, Payload>();
  return (message) => {
    let payload = known.get(message);
    if (payload === undefined) {
      if (known.size >= MOST_KNOWN) known.clear();
      payload = read(message);
      known.set(message, payload);
    }
    return payload;
  };
}

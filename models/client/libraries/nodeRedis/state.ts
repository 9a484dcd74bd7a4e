/** What a client of node-redis remembers. */
import type { Reply } from '../../../commands.ts';
import type { Application, ApplicationSpec, Endpoint, Line } from '../application.ts';
import { type OptionsOf, optionsInForce } from '../options.ts';
import { OPTIONS } from './options.ts';

export const TIMER = {
  /** The next survey after one that failed. */
  pause: 0,
  /** What is due first on some connection. */
  peers: 1,
  command: 2,
  scan: 3,
} as const;

/** `survey`: the sentinel that is asked; `listener`: the one whose announcements are heard. */
export type Use = 'survey' | 'listener' | 'master' | 'replica';

/** A client object, which keeps its address while it reconnects. */
export interface Peer {
  readonly use: Use;
  readonly endpoint: Endpoint;
  /** `host:port`. */
  readonly address: string;
  line: Line | null;
  /** `away`: it will connect again; `closed`: never. */
  status: 'connecting' | 'greeting' | 'ready' | 'away' | 'closed';
  reconnects: number;
  /** Numbers of the commands that it has not answered, oldest first. */
  readonly sent: number[];
  /** The end of `connectTimeout`, of `socketTimeout`, or of the time that it is away. */
  dueUs: number;
  pingUs: number;
}

/** A survey of the cluster. */
export interface Survey {
  /** The place of the sentinel that is asked. */
  place: number;
  readonly replies: Reply[];
  /** So many have failed in a row. */
  failures: number;
  /** Something was announced meanwhile: one more is due. */
  again: boolean;
  /** The connections that it found missing, while they are being made. */
  awaited: Peer[];
}

export interface NodeRedis {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly seeds: readonly Endpoint[];
  /** What the last client object was made for. */
  preparedFor: string;
  sentinels: Endpoint[];
  survey: Survey | null;
  /** All that are not closed. */
  peers: Peer[];
  /** The pools, in which a closed one keeps its place until a survey replaces it. */
  masters: Peer[];
  replicas: Peer[];
  /** Whose turn it is among the replicas. */
  turn: number;
  /** How often the command under way was sent in vain. */
  failures: number;
}

export type Client = Application<NodeRedis>;

export function create({ options, sentinels }: ApplicationSpec): NodeRedis {
  const seeds = sentinels.map(({ host, port }) => ({ host, port }));
  return {
    options: optionsInForce(OPTIONS, options),
    seeds,
    preparedFor: '',
    sentinels: [...seeds],
    survey: null,
    peers: [],
    masters: [],
    replicas: [],
    turn: 0,
    failures: 0,
  };
}

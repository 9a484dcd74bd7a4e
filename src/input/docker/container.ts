/** A container that is to start, and what became of it. */

import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import type { ContainerFiles } from './files.ts';
import type { BuildStep } from './image.ts';

/** A program that is called: its name and arguments, and what it inherits. */
export interface Call {
  readonly words: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly folder: string;
  readonly isRoot: boolean;
  /** The folder whose files the entry point has given to the user `redis`, as whom the program runs. */
  readonly owned?: string;
  /** What is piped into it. */
  readonly input: string;
}

/** What has to be true of a service before a container that depends on it starts. */
export type Need = {
  readonly service: string;
  readonly until: 'started' | 'healthy' | 'completed';
};

/** Where a container stands among the others of its project: its script may ask them. */
export interface Site {
  /** As people call it: `sentinel-2`. */
  readonly name: string;
  readonly service: string;
  /** Containers that share one find each other at 127.0.0.1. */
  readonly machine: string;
  readonly addresses: readonly string[];
  /** `extra_hosts`: name → address. */
  readonly extraHosts: ReadonlyMap<string, string>;
  /** Ports of the host that lead to it → its own. */
  readonly published: ReadonlyMap<number, number>;
  /** Null: no server of Redis' family that we know of. */
  readonly version: ServerVersion | null;
  readonly needs: readonly Need[];
  /** Docker starts it again when it ends. */
  readonly isRestarted: boolean;
}

export interface Container {
  readonly site: Site;
  /** Its host name; a short id of Docker's where none is given. */
  readonly hostname: string;
  readonly address: string;
  /** As Docker calls who has that address: `project-redis-1.default`. */
  readonly fullName: string;
  /** Other containers on its networks, by every name that leads to them. */
  readonly hosts: ReadonlyMap<string, readonly string[]>;
  /** `sh` is busybox's in Alpine images, dash in Debian's. */
  readonly isAlpine: boolean;
  /** Text of all RUN steps of its image: packages that are installed there. */
  readonly installed: string;
  readonly files: ContainerFiles;
  /** What is left of the build of its image: it needs a shell. */
  readonly build: readonly BuildStep[];
  readonly call: Call;
  /** Variables whose effect is looked for by starting it again (`trials.ts`); left out: it starts once. */
  readonly tried?: readonly string[];
}

/** A Redis server or a Sentinel that starts in a container. */
export interface StartedServer {
  /** Its name as called, then its arguments. */
  readonly words: readonly string[];
  readonly folder: string;
  readonly input: string;
  readonly isRoot: boolean;
  readonly owned?: string;
  /** As they were at that moment. */
  readonly files: ContainerFiles;
}

/** REPLICAOF, as a script tells a server that runs already. */
export interface Order {
  /** Empty: one of its own container. */
  readonly host: string;
  readonly port: number;
  /** Null: REPLICAOF NO ONE. */
  readonly master: { readonly host: string; readonly port: number } | null;
}

/** How the start of a container went. */
export interface Start {
  /** In the order in which they start. */
  readonly servers: readonly StartedServer[];
  /** In the order in which they are given. */
  readonly orders?: readonly Order[];
  /** What its script asks servers, each question once. */
  readonly questions?: readonly string[];
  /** Its script asks other containers who is master, and heeds it: at each start. */
  readonly findsMaster?: boolean;
  /** Set where no server started. */
  readonly failure: Failure | null;
  /** Of a container that was started several times. */
  readonly lessons?: Lessons;
}

/** What starting a container again tells of it. */
export interface Lessons {
  /** Of each server: what it wrote into its configuration file counts after a restart. */
  readonly keepsFile: readonly boolean[];
  /** Variables that change nothing. */
  readonly idle: readonly string[];
}

/** A server that a script asked in vain. */
export interface Awaited {
  readonly host: string;
  readonly port: number;
  /** Null: none is found there. */
  readonly container: string | null;
  readonly why: /** No container has that name. */
    | 'unknown'
    /** It runs, and nothing listens at that port. */
    | 'no-server'
    /** It has ended, or its server does not start. */
    | 'ended'
    /** It starts later, as it depends on others. */
    | 'not-started'
    /** Its own start waits for another server. */
    | 'waits'
    /** It answers, and the script wants another answer. */
    | 'answers';
  /** What it says, whom it waits for, or what has to be true first. */
  readonly what: string;
}

export type Failure =
  /** A program that is none of Redis': the container is somebody else's business. */
  | { readonly why: 'other-program'; readonly program: string }
  /** Its server goes into the background, and the container ends with its first process. */
  | { readonly why: 'daemon'; readonly program: string }
  /** The container ends with these words. */
  | {
      readonly why: 'ended';
      readonly status: number;
      readonly message: string;
      readonly awaited?: Awaited;
      /** A program that the script calls last, and that nobody here knows. */
      readonly unknown?: string;
    }
  /** The start takes too long or loops; what it says meanwhile, if anything. */
  | { readonly why: 'endless'; readonly message?: string; readonly awaited?: Awaited };

/** The server that a call starts, with the files as they are. */
export function serverOf(
  { words, folder, input, isRoot, owned }: Call,
  files: ContainerFiles,
): StartedServer {
  const now = { ...files, written: new Map(files.written), read: new Set(files.read) };
  return { words, folder, input, isRoot, ...(owned === undefined ? {} : { owned }), files: now };
}

export function failed(failure: Failure): Start {
  return { servers: [], failure };
}

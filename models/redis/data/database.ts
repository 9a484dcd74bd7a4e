/** One database of a server, as one command sees it. */
import type { Limits } from '../../acl/access.ts';
import { unixUs } from '../../calendar.ts';
import type { Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { drawBelow } from '../../random.ts';
import { WRONG_TYPE } from '../../replies.ts';
import type { Value } from '../../values.ts';
import { getDirectives } from '../config/directives.ts';
import { clearExpiry, deleteKeys, editableValue, putValue, readKey } from '../keyspace.ts';
import { type BlockedType, isReplica, type RedisState } from '../state.ts';
import { deleteExpired, deletesExpiredKeys, isExpired } from './activeExpiry.ts';
import { fail } from './errors.ts';
import { setExpiry } from './expiryQueue.ts';
import {
  deleteExpiredFields,
  mayHaveExpiredFields,
  scheduleFieldExpiry,
  scheduleFieldsOf,
  withoutExpiredFields,
} from './fieldExpiry.ts';
import { databaseOf, keyOf, nameOf } from './keyNames.ts';
import { notify, signalChange, signalReady } from './signals.ts';
import {
  type ContainerType,
  CREATE,
  copyOf,
  isEmpty,
  typeOf,
  type ValueByType,
  type ValueType,
} from './valueTypes.ts';

/** The command has nothing to return yet. */
export interface Blocking {
  readonly kind: 'blocking';
  readonly type: BlockedType;
  readonly keys: readonly string[];
  /** For each key, the command to run once it has changed. */
  readonly retries: readonly (readonly string[])[];
  /** 0: no limit. */
  readonly timeoutMs: number;
  /** The reply in a transaction or script, which cannot block. */
  readonly otherwise: Reply;
}

/** `args` are the words after the name, and their number fits the command's arity. */
export type DataCommand = (data: Database, args: readonly string[]) => Reply | Blocking;
export type DataCommands = Readonly<Record<string, DataCommand>>;

/** One execution of a command. */
export interface Execution {
  readonly state: RedisState;
  readonly host: Host;
  /** `replay`: a write from the master or the AOF, for which no key has expired. */
  readonly mode: 'read' | 'write' | 'replay';
  /** As the client spelled it. */
  readonly commandName: string;
  /** What the client's user may do. */
  readonly limits: Limits;
  /** The keys that it has looked up or written, by their names in the keyspace. */
  readonly used: Set<string>;
  hasChanged: boolean;
  /** What to replicate in place of the command itself. */
  rewritten: (readonly string[])[] | null;
}

export class Database {
  readonly index: number;
  /** The Unix time of the command. */
  readonly nowMs: number;
  readonly state: RedisState;
  readonly #execution: Execution;

  constructor(execution: Execution, index: number) {
    this.index = index;
    this.nowMs = Math.floor(unixUs(execution.host.wallUs) / 1000);
    this.state = execution.state;
    this.#execution = execution;
  }

  get commandName(): string {
    return this.#execution.commandName;
  }

  get isReplay(): boolean {
    return this.#execution.mode === 'replay';
  }

  get mayReadAllKeys(): boolean {
    return (
      this.#execution.limits?.some(({ keys }) => keys.some((rule) => /^(%w?rw?)?~\*$/i.test(rule))) ?? true
    );
  }

  other(index: number): Database {
    if (!this.isReplay && (index < 0 || index >= this.setting('databases')))
      fail('ERR DB index is out of range');
    return new Database(this.#execution, index);
  }

  /** The value of a numeric directive. */
  setting(directive: string): number {
    return Number(getDirectives(this.state.config, directive)[0]![1]);
  }

  randomBelow(bound: number): number {
    this.state.keyRandom ??= this.#execution.host.stream('keys');
    return drawBelow(this.state.keyRandom, bound);
  }

  /** The value of any type; null if the key is missing or has expired. */
  find(key: string): Value | null {
    const value = this.peek(key);
    if (value !== null) this.#execution.used.add(nameOf(this.index, key));
    if (this.#execution.mode !== 'read') return value;
    this.state.counts[value === null ? 'misses' : 'hits']++;
    if (value === null) this.notify(key, 'keymiss');
    return value;
  }

  /** As {@link find}, but not counted as a hit or miss. */
  peek(key: string): Value | null {
    const { state, host, mode } = this.#execution;
    const name = nameOf(this.index, key);
    const { keyspace } = state;
    if (mode === 'replay') return readKey(keyspace, name);
    const isKeyExpired = isExpired(keyspace, name, host.wallUs);
    if (!isKeyExpired && !mayHaveExpiredFields(keyspace, name, host)) return readKey(keyspace, name);
    if (mode === 'read' && !deletesExpiredKeys(state))
      return isKeyExpired ? null : withoutExpiredFields(keyspace.map.get(name)!, host);
    (isKeyExpired ? deleteExpired : deleteExpiredFields)(state, host, name);
    return isKeyExpired ? null : readKey(keyspace, name);
  }

  /** The value, which must not be changed. Fails if it has another type. */
  get<Type extends ValueType>(key: string, type: Type): ValueByType[Type] | null {
    const value = this.find(key);
    return value === null || typeOf(value) === type ? (value as ValueByType[Type] | null) : fail(WRONG_TYPE);
  }

  /** The value to change in place, an empty one if the key is missing. Call {@link changed} afterwards. */
  edit<Type extends ContainerType>(key: string, type: Type): ValueByType[Type] {
    const name = nameOf(this.index, key);
    if (this.get(key, type) === null) this.put(key, CREATE[type]());
    return editableValue(this.state.keyspace, name, copyOf) as ValueByType[Type];
  }

  /** Sets a value, and keeps the key's expiry. Call {@link changed} afterwards. */
  put(key: string, value: Value): void {
    const isNew = this.peek(key) === null;
    const name = nameOf(this.index, key);
    putValue(this.state.keyspace, name, value);
    scheduleFieldsOf(this.state, name);
    this.#execution.used.add(name);
    if (isNew) this.notify(key, 'new');
  }

  /** Replaces the value and its expiry. An empty result deletes the key. */
  store(key: string, value: Value, event: string): void {
    if (isEmpty(value)) {
      this.delete(key);
      return;
    }
    this.put(key, value);
    this.expire(key, null);
    this.changed(key, event);
  }

  /** Deletes a key. Returns whether it existed. */
  delete(key: string, event: string | null = 'del'): boolean {
    if (this.peek(key) === null) return false;
    deleteKeys(this.state.keyspace, [nameOf(this.index, key)]);
    this.changed(key, event);
    return true;
  }

  /** Replicates the command, notifies the key's observers, and deletes a collection that has become empty. */
  changed(key: string, event: string | null): void {
    this.#execution.hasChanged = true;
    this.signal(key, event);
    const value = this.state.keyspace.map.get(nameOf(this.index, key));
    if (value !== undefined && isEmpty(value)) this.delete(key);
  }

  /** Only notifies the key's observers. */
  signal(key: string, event: string | null): void {
    signalChange(this.state, nameOf(this.index, key));
    if (event !== null) this.notify(key, event);
  }

  /** As {@link changed}, for what neither WATCH nor blocked clients see: consumer groups and a stream's counters. */
  groupChanged(key: string, event: string | null): void {
    this.#execution.hasChanged = true;
    if (event !== null) this.notify(key, event);
  }

  wakeBlocked(key: string): void {
    signalReady(this.state, nameOf(this.index, key));
  }

  notify(key: string, event: string): void {
    notify(this.state, this.#execution.host, nameOf(this.index, key), event);
  }

  /** Replicates these words in place of the command; each call adds a command. */
  replicateAs(words: readonly string[]): void {
    this.#execution.hasChanged = true;
    this.#execution.rewritten ??= [];
    this.#execution.rewritten.push(words);
  }

  expiryMs(key: string): bigint | null {
    const { expires, exactExpires } = this.state.keyspace;
    const name = nameOf(this.index, key);
    const atMs = expires.get(name);
    return atMs === undefined ? null : (exactExpires.get(name) ?? BigInt(atMs));
  }

  expire(key: string, atMs: bigint | null): void {
    const name = nameOf(this.index, key);
    if (atMs === null) clearExpiry(this.state.keyspace, name);
    else {
      setExpiry(this.state.keyspace, name, atMs);
      this.state.rescheduleNeeded = true;
    }
  }

  /** Sets the expiry of a hash field, which must exist. Call {@link changed} afterwards. */
  expireField(key: string, field: string, atMs: number): void {
    const hash = this.edit(key, 'hash');
    hash.expires ??= new Map();
    hash.expires.set(field, atMs);
    scheduleFieldExpiry(this.state, nameOf(this.index, key), atMs);
  }

  /** Whether to delete a key instead of giving it this expiry. A replica waits for the DEL of its master. */
  isPast(atMs: bigint): boolean {
    return atMs <= this.nowMs && !this.isReplay && !isReplica(this.state);
  }

  /** The keys of this database, including expired ones, but not the populated keys. */
  storedKeys(): string[] {
    const keys: string[] = [];
    for (const name of this.state.keyspace.map.keys())
      if (databaseOf(name) === this.index) keys.push(keyOf(name));
    return keys;
  }

  get populatedKeys(): number {
    return this.index === 0 ? this.state.keyspace.populatedKeys : 0;
  }
}

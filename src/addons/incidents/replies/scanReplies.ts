/** Finds the replies of Redis and Sentinel in a text, in one pass. Other lines may stand between them. */

import { type Fields, hasFlag, isMasked } from '../../../domain/liveState/liveState.ts';
import {
  ENTRY_FIELDS,
  entryValue,
  infoValue,
  inRedisTerms,
  isInfoKey,
} from '../../../domain/liveState/replyFields.ts';
import { shownMessage } from '../../../domain/secrets/shownMessage.ts';
import { LIMITS } from '../../../util/limits.ts';
import { classifyPastedLine } from '../logs/pastedText.ts';
import { type LogFile, rawLines } from '../logs/textLines.ts';
import { EntryLogReader } from './entryLogs.ts';
import type { ListKind, PastedReply, ReplyBody } from './pastedReply.ts';
import {
  objectPartsOn,
  parseErrorReply,
  parseTypedCommand,
  plainLine,
  type TypedCommand,
  valuesOn,
} from './replyLines.ts';
import { roleFields } from './roleReply.ts';

export interface ScannedReplies {
  readonly replies: readonly PastedReply[];
  /** The commands in a terminal that no known reply follows. */
  readonly unread: readonly TypedCommand[];
  /** The numbers of the lines that belong to replies and their commands. */
  readonly lines: ReadonlySet<number>;
}

/** The last field that every version gives for each kind of entry. */
const LAST_FIELD = {
  masters: 'quorum',
  replicas: 'slave-priority',
  sentinels: 'last-hello-message',
} as const;
const LIST_COMMANDS: Readonly<Record<string, ListKind>> = {
  'SENTINEL MASTER': 'masters',
  'SENTINEL MASTERS': 'masters',
  'SENTINEL REPLICAS': 'replicas',
  'SENTINEL SENTINELS': 'sentinels',
};
/** No reply has a time of day with milliseconds. */
const STAMPED_LOG_LINE = /\d:\d\d:\d\d[.,]\d{3}/;
const INFO_LINE = /^([a-z][\w.-]*):(?! )(.*)$/;
const INFO_HEADING =
  /^#? ?(?:Server|Clients|Memory|Persistence|Stats|Replication|CPU|Modules|Errorstats|Cluster|Keyspace)$|^# Sentinel$/;
/** A warning of redis-cli, an interruption, and a shell's prompt without a command. */
const NO_OUTPUT = /^Warning: Using a password with|^(?:\S+@\S+[$#]|\$|\^C|Terminated)$/;
export const EMPTY_LIST = /^(?:\(empty (?:array|list or set|hash)\)|\[\])$/;
const QUORUM_CHECK = /^(?:OK|NOQUORUM) \d+ usable Sentinels/;
/** How a line begins if it can open an entry or a reply to ROLE. */
const OPENING = /^(?:\d{1,5}[).#] +)*[[{\s]*(?:b?["'])?([a-z_,-]+)(?:["' ]|$)/;
const ROLES = new Set(['master', 'slave', 'primary', 'replica', 'sentinel']);
/** Three for each replica of a master. Further replicas are not read. */
const MAX_ROLE_VALUES = 300;

const isFlagList = (text: string) => text.includes(',') && ENTRY_FIELDS.get('flags')!.test(text);

function kindOf(entry: Fields): ListKind | null {
  if (hasFlag(entry, 'master') || 'num-slaves' in entry) return 'masters';
  if (hasFlag(entry, 'slave') || 'master-link-status' in entry) return 'replicas';
  return hasFlag(entry, 'sentinel') || 'last-hello-message' in entry ? 'sentinels' : null;
}

class ReplyScanner {
  readonly replies: PastedReply[] = [];
  readonly unread: TypedCommand[] = [];
  readonly lines = new Set<number>();
  private typed: TypedCommand | null = null;
  private typedLine = 0;
  /** False if the last command has no prompt, as in a list of commands that the reporter has tried. */
  private isInTerminal = false;
  /** What has followed the last command, if no reply has. */
  private afterCommand: 'nothing' | 'empty' | 'text' = 'nothing';
  private place = '';
  /** The reply that the next line may continue. */
  private open: ReplyBody | null = null;
  private entry: {
    readonly fields: Record<string, string>;
    readonly lines: number[];
    key: string | null;
  } | null = null;
  /** The unquoted value that was read last. */
  private lastRaw: { readonly key: string; readonly line: number } | null = null;
  private addressValues: string[] = [];
  private role: { readonly values: string[]; readonly lines: number[] } | null = null;
  private readonly entryLogs = new EntryLogReader((body, lines) => {
    this.endReply();
    this.add(body, lines[0]!);
    for (const line of lines) this.lines.add(line);
  });

  read(raw: string, number: number): void {
    if (/^\s*(?:```|~~~)/.test(raw)) this.entryLogs.end();
    if (STAMPED_LOG_LINE.test(raw)) {
      this.afterCommand = 'text';
      this.entryLogs.end();
      this.endReply();
      return;
    }
    const line = plainLine(raw);
    if (raw.trim() === '' && this.afterCommand === 'nothing') this.afterCommand = 'empty';
    if (line === '' || NO_OUTPUT.test(line)) return;
    if (
      this.readEntryLog(line, number) ||
      this.readCommand(line, number) ||
      this.readStatus(line, number) ||
      this.readInfo(line, number)
    )
      this.lines.add(number);
    else if (
      !this.readObject(line, number) &&
      !this.readAddress(line, number) &&
      !this.readValues(line, number)
    )
      this.readOther(line);
    // Output begins on the next line, so the post only mentions this command.
    if (this.afterCommand === 'empty') this.isInTerminal = false;
    if (number !== this.typedLine) this.afterCommand = 'text';
  }

  /** A slow command such as INFO looks like a typed one, so only a prompt ends the reply. */
  private readEntryLog(line: string, number: number): boolean {
    if (!/-cli\b|\d> /.test(line) || parseTypedCommand(line) === null)
      return this.entryLogs.read(line, number);
    this.entryLogs.end();
    return false;
  }

  private readCommand(line: string, number: number): boolean {
    const typed = this.entry?.key === 'name' && !line.includes(' ') ? null : parseTypedCommand(line);
    if (typed === null) return false;
    this.endReply();
    this.endCommand();
    this.typedLine = number;
    this.afterCommand = 'nothing';
    this.isInTerminal = number === 1 || /[$#%] .*-cli/.test(line);
    this.place = typed.place || this.place;
    this.typed = typed;
    this.addressValues = [];
    return true;
  }

  private readStatus(line: string, number: number): boolean {
    const text = parseErrorReply(line) ?? line.replace(/^["+]|"$/g, '');
    const command = this.typed?.command ?? '';
    const listKind = LIST_COMMANDS[command];
    let body: ReplyBody;
    if (QUORUM_CHECK.test(text)) body = { kind: 'quorum', text: shownMessage(text) };
    else if (parseErrorReply(line) !== null) body = { kind: 'error', text: shownMessage(text) };
    else if (listKind !== undefined && EMPTY_LIST.test(line))
      body = { kind: listKind, entries: [], isCutOff: false };
    else if (command === 'SENTINEL GET-MASTER-ADDR-BY-NAME' && line === '(nil)')
      body = { kind: 'error', text };
    else if (text === 'PONG') body = { kind: 'pong', text };
    else if (/^[\da-f]{40}$/.test(text) && this.entry === null && /^(?:SENTINEL MYID)?$/.test(command))
      body = { kind: 'id', text };
    else if (command === 'SLOWLOG GET' && EMPTY_LIST.test(line)) body = { kind: 'slowlog', commands: [] };
    else if (command === 'ACL LOG' && EMPTY_LIST.test(line)) body = { kind: 'aclLog', denials: [] };
    else return false;
    this.endReply();
    const { typed } = this;
    this.add(body, number);
    // redis-cli goes on with the command after a failed login.
    if (line.includes('AUTH failed')) this.typed = typed;
    return true;
  }

  private readInfo(line: string, number: number): boolean {
    if (INFO_HEADING.test(line)) {
      if (line.endsWith('Server')) this.endReply();
      return line.startsWith('#');
    }
    // A client library or a page without line breaks shows the whole reply on one line.
    if (/^"?# ?[A-Z][a-z]+(?:\\r\\n| )[a-z_]+:\S/.test(line)) {
      for (const part of line.replace(/"$/, '').split(/\\r\\n| /))
        if (part.includes(':')) this.readInfo(part, number);
      return true;
    }
    const [, name, value = ''] = INFO_LINE.exec(line) ?? [];
    if (name === undefined || this.entry?.key) return false;
    const key = inRedisTerms(name);
    if (!isInfoKey(key)) return this.open?.kind === 'info';
    this.endValues();
    let { open } = this;
    if (open?.kind !== 'info' || key in open.fields) {
      open = { kind: 'info', fields: {} };
      this.add(open, number);
      this.open = open;
    }
    const parsed: string | null = infoValue(key, value);
    if (parsed !== null) open.fields[key] = parsed;
    return true;
  }

  /** The fields of an object have any order, so only its end separates two entries. */
  private readObject(line: string, number: number): boolean {
    const parts = objectPartsOn(line).filter(
      (part) => part === null || ENTRY_FIELDS.has(inRedisTerms(part[0])),
    );
    if (parts.length === 0) return this.entry !== null && /^["']?[\w-]+["']?: [\w"']+,$/.test(line);
    if (this.entry === null && parts.every((part) => part === null)) return /^[}\], ]+$/.test(line);
    for (const part of parts) {
      const key = inRedisTerms(part?.[0] ?? '');
      if (part === null || this.role !== null || (this.entry !== null && key in this.entry.fields))
        this.endValues();
      if (part === null) continue;
      this.entry ??= { fields: {}, lines: [], key: null };
      this.entry.key = key;
      this.addValue(part[1], number);
    }
    return true;
  }

  /** The host and the port that follow `SENTINEL GET-MASTER-ADDR-BY-NAME`. */
  private readAddress(line: string, number: number): boolean {
    if (this.typed?.command !== 'SENTINEL GET-MASTER-ADDR-BY-NAME') return false;
    const values = [...this.addressValues, ...valuesOn(line)];
    const [ip = '', port] = values;
    this.addressValues = [];
    if (values.length > 2 || !/^[\w.:-]+$/.test(ip) || !/^\d+$/.test(port ?? '0')) return false;
    this.lines.add(number);
    if (port === undefined) this.addressValues = values;
    else
      this.add(
        { kind: 'address', entries: [{ name: this.typed.argument, ip, port }], isCutOff: false },
        number,
      );
    return true;
  }

  private readValues(line: string, number: number): boolean {
    const word = OPENING.exec(line)?.[1] ?? '';
    const isKey = ENTRY_FIELDS.has(inRedisTerms(word)) || isFlagList(word);
    if (this.entry === null && this.role === null && !isKey && !ROLES.has(word)) return false;
    const values = valuesOn(line);
    const isQuoted = /["']/.test(line);
    // A sentence has several words, and does not go on with a field as its third.
    if (!isQuoted && values.length > 2 && !values.slice(1, 3).some((each) => ENTRY_FIELDS.has(each)))
      return false;
    if (/^(?:\.{2,}|…)$/.test(line)) return false;
    if (this.role !== null && !isKey && !ROLES.has(word)) {
      this.role.values.push(...values.slice(0, MAX_ROLE_VALUES));
      this.role.lines.push(number);
      const { length } = this.role.values;
      const isWhole = length <= MAX_ROLE_VALUES && roleFields(this.role.values)?.length === length;
      if (isWhole || length < 2) return true;
      this.role.lines.pop();
      this.endValues();
      return false;
    }
    if (ROLES.has(word) && !this.entry?.key) {
      this.endValues();
      this.role = { values: values.slice(0, MAX_ROLE_VALUES), lines: [number] };
      return true;
    }
    if (this.role !== null) this.endValues();
    const key = this.entry?.key;
    if (key && !isQuoted) this.lastRaw = { key, line: number };
    const isUsed = values.map((value) => this.addValue(value, number)).includes(true);
    // An unknown field and its value keep the entry open, unlike a heading.
    return (
      isUsed ||
      values.length === 0 ||
      (values.length === 1 && classifyPastedLine(line).kind === 'prose') ||
      isQuoted
    );
  }

  /** Raw output has an empty line for an empty value, which a paste may lose. So fields are known by name. */
  private addValue(value: string, number: number): boolean {
    const name = inRedisTerms(value);
    const { entry } = this;
    if (entry?.key) {
      const { key } = entry;
      entry.key = null;
      const isNextField = key !== 'name' && ENTRY_FIELDS.has(name);
      if (key === 'runid' && (isNextField || value === '')) entry.fields[key] = '';
      else if (!isNextField && ENTRY_FIELDS.get(key)!.test(value)) entry.fields[key] = entryValue(key, value);
      if (!isNextField) {
        entry.lines.push(number);
        return key in entry.fields;
      }
    }
    // A paste can begin below the name of this field.
    if (isFlagList(value)) return this.addValue('flags', number) && this.addValue(value, number);
    if (!ENTRY_FIELDS.has(name)) return false;
    if (entry !== null && (name === 'name' || name in entry.fields)) this.endValues();
    this.entry ??= { fields: {}, lines: [], key: null };
    this.entry.key = name;
    this.entry.lines.push(number);
    return true;
  }

  private readOther(line: string): void {
    const isInUse = this.open !== null || this.entry !== null || this.role !== null;
    // Most lines of a long log end here.
    if (!isInUse && line.length > 120) return;
    const other = classifyPastedLine(line);
    if (other.kind === 'gap') {
      // The entry may go on below, but so may another one.
      this.endValues();
      if (this.open !== null && 'entries' in this.open) this.open.isCutOff = true;
      return;
    }
    this.endReply();
    if (other.kind === 'heading') this.place = other.origin;
  }

  private endCommand(): void {
    this.addRawEmptyList();
    if (this.typed?.command && this.isInTerminal) this.unread.push(this.typed);
  }

  /** Raw output has nothing for an empty list. */
  private addRawEmptyList(): void {
    if (this.typed === null || (this.typed.address === null && this.typed.place === null)) return;
    const kind = LIST_COMMANDS[this.typed.command];
    // A post may quote a command without its output, so the empty line that redis-cli prints must be there.
    if (kind !== undefined && kind !== 'masters' && this.afterCommand === 'empty' && this.isInTerminal)
      this.add({ kind, entries: [], isCutOff: false }, this.typedLine);
    else if (this.afterCommand === 'text') return;
    else if (this.typed.command === 'PING' && this.isInTerminal)
      this.add({ kind: 'error', text: '(no output)' }, this.typedLine);
    else if (this.typed.command === 'SLOWLOG GET')
      this.add({ kind: 'slowlog', commands: [] }, this.typedLine);
    else if (this.typed.command === 'ACL LOG') this.add({ kind: 'aclLog', denials: [] }, this.typedLine);
  }

  private add(body: ReplyBody, line: number): void {
    if (this.replies.length <= LIMITS.pastedReplies)
      this.replies.push({ body, line, typed: this.typed, place: this.place });
    this.typed = null;
  }

  private endValues(): void {
    const { entry, role } = this;
    this.entry = this.role = null;
    if (role !== null) {
      const parsed = roleFields(role.values);
      if (parsed === null || !(parsed.isCertain || this.typed?.command === 'ROLE')) return;
      this.open = null;
      this.add({ kind: 'role', fields: parsed.fields }, role.lines[0]!);
      for (const line of role.lines) this.lines.add(line);
    }
    if (entry !== null) this.addEntry(entry.fields, entry.lines);
  }

  private addEntry(fields: Fields, lines: readonly number[]): void {
    let { open } = this;
    const kind = kindOf(fields);
    if (kind === null || Object.keys(fields).length < (this.typed === null ? 2 : 1)) {
      if (open !== null && 'entries' in open) open.isCutOff = true;
      return;
    }
    const isRepeated = (each: Fields) =>
      each.name !== undefined && !isMasked(each.ip ?? '') && each.name === fields.name;
    if (open?.kind !== kind || open.entries.length >= LIMITS.nodes || open.entries.some(isRepeated)) {
      open = { kind, entries: [], isCutOff: false };
      this.add(open, lines[0]!);
      this.open = open;
    }
    open.entries.push(fields);
    open.isCutOff ||= !('ip' in fields && LAST_FIELD[kind] in fields);
    for (const line of lines) this.lines.add(line);
  }

  /** `number` is the line without a line break at the end of the text, whose value may be cut short. */
  end(number: number): void {
    const { entry, lastRaw } = this;
    if (entry !== null && lastRaw?.line === number && lastRaw.key !== 'flags')
      delete entry.fields[lastRaw.key];
    if (number === this.typedLine + 1 && this.afterCommand === 'empty') this.afterCommand = 'nothing';
    this.endReply();
    this.endCommand();
  }

  private endReply(): void {
    this.endValues();
    this.open = null;
  }
}

/** Stops after one reply more than `LIMITS.pastedReplies`. */
export function scanReplies(file: LogFile): ScannedReplies {
  const scanner = new ReplyScanner();
  let number = 0;
  for (const raw of rawLines(file)) {
    scanner.read(raw, ++number);
    if (scanner.replies.length > LIMITS.pastedReplies) break;
  }
  scanner.end(number);
  return { replies: scanner.replies, unread: scanner.unread, lines: scanner.lines };
}

/** Reads the replies to `SLOWLOG GET` and `ACL LOG`. Their shape identifies them, so the command may be missing. */
import type { AclDenial, SlowLogEntry } from '../../../domain/liveState/liveState.ts';
import { aclDenialOf, isInfoKey, isOwnDenial, slowCommandOf } from '../../../domain/liveState/replyFields.ts';
import { valuesOn } from './replyLines.ts';

export type EntryLog =
  | { readonly kind: 'slowlog'; readonly commands: SlowLogEntry[] }
  | { readonly kind: 'aclLog'; readonly denials: AclDenial[] };

const MAX_ENTRIES = 1024;
const ACL_FIELD =
  /^(?:count|reason|context|object|username|age-seconds|client-info|entry-id|timestamp-(?:created|last-updated))$/;
/** What a reply can begin with: the ID of a slow command, or the first field of a denial. */
const OPENING = /^(?:\d{1,5}[).#] +)*[[{\s]*(?:(?:\(integer\) )?\d+(?:,|$)|"?count\b)/;
const NUMBERED = /^\d{1,5}[).#] /;
const WINDOW = 4;

/** A key or a channel may look like a line of INFO too. */
const endsRawReply = (line: string) => /^(?:#|\$ )/.test(line) || isInfoKey(/^(\w+):/.exec(line)?.[1] ?? '');

function tokensOf(line: string): string[] {
  if (NUMBERED.test(line)) return valuesOn(line);
  // CSV and JSON have one line, and raw output has one value on each.
  if (!/^[[{"]|^\d+,/.test(line)) return [line];
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|([\d.]+)/g)].map(([, quoted, number]) => (quoted ?? number)!);
}

export class EntryLogReader {
  private log: EntryLog | null = null;
  private recent: { readonly value: string; readonly line: number }[] = [];
  private denial: Record<string, string> = {};
  private entryIndex = 0;
  private isNumbered = false;
  private readonly open: (log: EntryLog, lines: readonly number[]) => void;

  /** `open` gets each reply at its first entry, with the lines so far. The reply grows afterwards. */
  constructor(open: (log: EntryLog, lines: readonly number[]) => void) {
    this.open = open;
  }

  /** Whether the line belongs to such a reply. */
  read(line: string, number: number): boolean {
    if (this.log !== null && (this.isNumbered ? !NUMBERED.test(line) : endsRawReply(line))) this.end();
    if (this.log === null && this.recent.length === 0 && !OPENING.test(line)) return false;
    if (this.log === null) this.isNumbered = NUMBERED.test(line);
    for (const value of tokensOf(line)) this.add(value, number);
    const isOpening = ({ value }: { value: string }) => /^(?:\d+|count|reason)$/.test(value);
    if (this.log === null && !this.recent.every(isOpening)) this.recent = [];
    return this.log !== null;
  }

  end(): void {
    this.log = null;
    this.recent = [];
    this.denial = {};
  }

  private add(value: string, line: number): void {
    this.recent = [...this.recent.slice(1 - WINDOW), { value, line }];
    const values = this.recent.map((each) => each.value);
    const command = this.log?.kind === 'aclLog' ? null : slowCommandOf(values);
    if (this.log === null) {
      const isDenial = /^count \d+ reason (?:auth|command|key|channel)$/.test(values.join(' '));
      if (command === null && !isDenial) return;
      this.log = isDenial ? { kind: 'aclLog', denials: [] } : { kind: 'slowlog', commands: [] };
      this.denial = { count: values[1]! };
      this.entryIndex = 0;
      this.open(
        this.log,
        this.recent.map((each) => each.line),
      );
    }
    const { log } = this;
    if (log.kind === 'slowlog') {
      if (command !== null && log.commands.length < MAX_ENTRIES) log.commands.push(command);
      return;
    }
    const key = values.at(-2) ?? '';
    if (!ACL_FIELD.test(key)) return;
    if (key === 'count') this.denial = {};
    this.denial[key] = value;
    // A paste may end within an entry, so the entry counts from its reason on.
    if (key === 'count') this.entryIndex = log.denials.length;
    if (!('reason' in this.denial) || this.entryIndex === MAX_ENTRIES) return;
    const denial = aclDenialOf(this.denial);
    log.denials.splice(this.entryIndex, 1, ...(isOwnDenial(denial) ? [] : [denial]));
  }
}

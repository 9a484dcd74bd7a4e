/** Holds the lines of one process, and summarises the repetitions of a long log so that memory stays small. */

import type { LogRole } from '../../../domain/runResult/importedLogs.ts';
import { shapeOf } from '../../../util/text/lineShape.ts';

export interface BufferedLine {
  readonly line: number;
  readonly role: LogRole;
  readonly mark: string;
  /** False if the time is a collector's. */
  readonly isStamped: boolean;
  text: string;
  /** The time as logged. */
  localMs: number;
  hasYear: boolean;
  /** Whether lines may be missing between the previous line of the file and this one. */
  followsGap: boolean;
  /** The number of lines that this one stands for, and the time from it to the last of them in the file. */
  count: number;
  spanMs: number;
}

/** Up to this many lines of a process are all kept. */
const VERBATIM_LINES = 20_000;
/** Beyond this many, not even the lines of failovers are kept, except at the end of the log. */
const MAX_LINES = 100_000;
const CONTEXT_LINES = 50;
const TAIL_LINES = 1000;
const EXAMPLES_PER_SHAPE = 20;
const MAX_SHAPES = 5000;

/** Lines that change who is the master, or that start or end a process. */
const KEY_LINE =
  /^[+-](?:odown|new-epoch|try-|vote-|elected|selected|promoted|failover-|switch-|config-|monitor|reboot|convert)|MODE enabled|^(?:REPLICAOF|SLAVE OF) |ready to |^Ready to |^Sentinel ID |FAILOVER| voted for /;

interface Shape {
  seen: number;
  /** The last line of this shape that was kept. */
  example: BufferedLine;
}

export class LineBuffer {
  private readonly kept: BufferedLine[] = [];
  /** The latest lines, which are kept if the log ends or a key line follows. */
  private waiting: { readonly line: BufferedLine; readonly shape: Shape | null }[] = [];
  private readonly shapesByText = new Map<string, Shape>();
  private readonly shapes = new Map<string, Shape>();
  private contextLeft = 0;
  private hasDropped = false;
  private readonly isWanted: (localMs: number) => boolean;
  /** The number of lines that were counted instead of kept. */
  summarised = 0;

  /** `isWanted` says whether the user asked for the lines at a time. */
  constructor(isWanted: (localMs: number) => boolean) {
    this.isWanted = isWanted;
  }

  add(line: BufferedLine): void {
    if (this.kept.length < VERBATIM_LINES) {
      this.kept.push(line);
      return;
    }
    const shape = this.shapeFor(line);
    const isRare = shape !== null && ++shape.seen <= EXAMPLES_PER_SHAPE && this.kept.length < MAX_LINES;
    if (isRare) shape.example = line;
    const isKey = this.kept.length < MAX_LINES && (KEY_LINE.test(line.text) || this.isWanted(line.localMs));
    if (isRare || isKey) {
      this.flush(CONTEXT_LINES);
      this.contextLeft = CONTEXT_LINES + 1;
    }
    if (this.contextLeft > 0) {
      this.contextLeft--;
      this.keep(line);
    } else if (this.waiting.push({ line, shape }) === 2 * TAIL_LINES) this.dropAllBut(TAIL_LINES);
  }

  /** The lines that were kept, in the order of the file. */
  finish(): BufferedLine[] {
    this.flush(TAIL_LINES);
    return this.kept;
  }

  /** Null if the log has too many shapes. */
  private shapeFor(line: BufferedLine): Shape | null {
    const known = this.shapesByText.get(line.text);
    if (known !== undefined) return known;
    const key = shapeOf(line.text);
    if (!this.shapes.has(key) && (this.shapes.size === MAX_SHAPES || this.kept.length >= MAX_LINES))
      return null;
    const shape = this.shapes.get(key) ?? { seen: 0, example: line };
    this.shapes.set(key, shape);
    if (this.shapesByText.size < MAX_SHAPES) this.shapesByText.set(line.text, shape);
    return shape;
  }

  private keep(line: BufferedLine): void {
    line.followsGap ||= this.hasDropped;
    this.hasDropped = false;
    this.kept.push(line);
  }

  private flush(count: number): void {
    this.dropAllBut(count);
    for (const { line } of this.waiting) this.keep(line);
    this.waiting = [];
  }

  private dropAllBut(count: number): void {
    for (const { line, shape } of this.waiting.splice(0, Math.max(0, this.waiting.length - count))) {
      const example = shape?.example;
      if (example !== undefined) {
        example.count++;
        example.spanMs = line.localMs - example.localMs;
      }
      this.hasDropped = true;
      this.summarised++;
    }
  }
}

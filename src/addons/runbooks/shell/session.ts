/**
 * A session of `sentinelsim shell`: runs the user's input on a simulated cluster, and rewinds by replaying
 * the history.
 */

import { lookUp } from '../../../../models/lookUp.ts';
import { EventFeed } from '../../../cli/eventFeed.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { formatTime } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import type { DockerHost } from '../host/dockerHost.ts';
import { hintFor } from './unknownNameHints.ts';

/**
 * A command that the session handles itself instead of passing it to the shell of the simulated Docker host.
 */
export interface BuiltinCommand {
  readonly usage: string;
  readonly about: string;
  run(session: PromptSession, args: readonly string[]): string | Promise<string>;
}

export interface SessionOptions {
  /**
   * Creates the simulated Docker host at time zero. Must be deterministic, because rewinding calls it again.
   */
  open(): DockerHost;
  readonly seed: number;
  readonly paint: Paint;
  /** Saves the session as a scenario file and returns the message to print. */
  save(host: DockerHost, file: string): string;
  readonly commands: Readonly<Record<string, BuiltinCommand>>;
  /** Set in a drill: injects a hidden fault at time zero. */
  /** Called before `wait` simulates, with the cluster and the duration of the wait. */
  readonly onWait?: (scenario: Scenario) => void;
  readonly drill?: { begin(host: DockerHost): void };
}

/** An entered line with its simulated start and end times. */
interface HistoryEntry {
  readonly text: string;
  readonly fromUs: number;
  readonly toUs: number;
}

export class PromptSession {
  readonly options: SessionOptions;
  host: DockerHost;
  eventFeed: EventFeed;
  hasExited = false;
  #lines: HistoryEntry[] = [];

  constructor(options: SessionOptions) {
    this.options = options;
    this.host = options.open();
    this.eventFeed = new EventFeed(this.host.runtime.simulation);
    options.drill?.begin(this.host);
  }

  get nowUs(): number {
    return this.host.runtime.simulation.nowUs;
  }

  get prompt(): string {
    return `${formatTime(this.nowUs / 1000)} $ `;
  }

  /** The lines entered so far. */
  get lines(): readonly HistoryEntry[] {
    return this.#lines;
  }

  /** Advances simulated time, such as the user's thinking time between two lines. */
  advance(us: number): void {
    this.host.runtime.advance(us);
  }

  /** Runs a line and returns its output, followed by the cluster events that occurred meanwhile. */
  async enter(text: string): Promise<string> {
    if (text.trim() === '') return this.#newEventsText();
    const fromUs = this.nowUs;
    const output = await this.#run(text);
    // A `back` command that rewound time is not added to the history.
    if (this.nowUs >= fromUs) this.#lines.push({ text, fromUs, toUs: this.nowUs });
    return output + this.#newEventsText();
  }

  /** Formats the new cluster events. A drill hides them. */
  #newEventsText(): string {
    if (this.options.drill !== undefined) return '';
    return this.eventFeed
      .readNew(this.options.paint)
      .map((line) => `${line}\n`)
      .join('');
  }

  async #run(text: string): Promise<string> {
    const [name = '', ...args] = text.trim().split(/\s+/);
    const builtin = lookUp(this.options.commands, name);
    if (builtin !== undefined) return builtin.run(this, args);
    const gapCount = this.host.gaps.length;
    const { stdout, stderr } = await this.host.shell.runInput(text);
    const gaps = this.host.gaps.slice(gapCount).filter(({ reach }) => reach !== 'detail');
    const notes = [...new Set(gaps.map(({ reason }) => `${this.options.paint.dim(`note: ${reason}`)}\n`))];
    this.host.runtime.advance(0);
    const hint = hintFor(text, stderr, this.host.runtime);
    // Print stderr first, so that warnings precede the output that they concern.
    return (
      withNewline(stderr.replaceAll('\r', '')) +
      notes.join('') +
      withNewline(hint === '' ? '' : this.options.paint.dim(`hint: ${hint}`)) +
      withNewline(stdout.replaceAll('\r', ''))
    );
  }

  /**
   * Rewinds to `toUs` by replaying the history on a new host. If a command was running at that time, stops
   * just before the command and returns its text; otherwise returns null.
   */
  async rewind(toUs: number): Promise<string | null> {
    const lines = this.#lines;
    this.host = this.options.open();
    this.eventFeed = new EventFeed(this.host.runtime.simulation);
    this.options.drill?.begin(this.host);
    this.#lines = [];
    let interruptedLine: string | null = null;
    for (const line of lines) {
      if (line.toUs > toUs) {
        if (line.fromUs < toUs && !/^(wait|when)\b/.test(line.text)) interruptedLine = line.text;
        break;
      }
      this.advance(line.fromUs - this.nowUs);
      await this.#run(line.text);
      this.#lines.push(line);
    }
    const last = this.#lines.at(-1)?.toUs ?? 0;
    const interruptedFromUs = lines[this.#lines.length]?.fromUs ?? toUs;
    this.advance(Math.max(last, interruptedLine === null ? toUs : interruptedFromUs) - this.nowUs);
    this.eventFeed.skip();
    return interruptedLine;
  }
}

function withNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

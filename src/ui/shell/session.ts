/** `sentinelsim shell`: lines typed by hand into a simulated cluster, and the way back through them. */

import { lookUp } from '../../../models/lookUp.ts';
import type { DockerHost } from '../../experiment/host/dockerHost.ts';
import { moment } from '../../util/text/numbers.ts';
import type { Paint } from '../../util/text/paint.ts';
import { hintFor } from './hints.ts';
import { News } from './news.ts';

/** What the shell itself knows, beside the commands of operators. */
export interface OwnCommand {
  readonly usage: string;
  readonly about: string;
  run(session: Session, args: readonly string[]): string | Promise<string>;
}

export interface Opening {
  /** The cluster at time zero, the same each time. */
  open(): DockerHost;
  readonly seed: number;
  readonly paint: Paint;
  /** A scenario file of what was typed. */
  saved(host: DockerHost, file: string): string;
  readonly commands: Readonly<Record<string, OwnCommand>>;
  /** Something goes wrong at time zero, and nobody tells what. */
  readonly drill?: { begin(host: DockerHost): void };
}

/** A line that was typed, with the time that it took. */
interface Line {
  readonly text: string;
  readonly fromUs: number;
  readonly toUs: number;
}

export class Session {
  readonly opening: Opening;
  host: DockerHost;
  news: News;
  isOver = false;
  #lines: Line[] = [];

  constructor(opening: Opening) {
    this.opening = opening;
    this.host = opening.open();
    this.news = new News(this.host.site.play);
    opening.drill?.begin(this.host);
  }

  get nowUs(): number {
    return this.host.site.play.nowUs;
  }

  get prompt(): string {
    return `${moment(this.nowUs / 1000)} $ `;
  }

  /** What was typed so far, with its times. */
  get lines(): readonly Line[] {
    return this.#lines;
  }

  /** Whoever thinks takes time. */
  pass(us: number): void {
    this.host.site.pass(us);
  }

  /** Runs a line; gives what the screen shows, and what has happened meanwhile. */
  async enter(text: string): Promise<string> {
    if (text.trim() === '') return this.#news();
    const fromUs = this.nowUs;
    const shown = await this.#run(text);
    // Whoever went back has left this line behind.
    if (this.nowUs >= fromUs) this.#lines.push({ text, fromUs, toUs: this.nowUs });
    return shown + this.#news();
  }

  /** In a drill nobody tells. */
  #news(): string {
    if (this.opening.drill !== undefined) return '';
    return this.news
      .tell(this.opening.paint)
      .map((line) => `${line}\n`)
      .join('');
  }

  async #run(text: string): Promise<string> {
    const [name = '', ...args] = text.trim().split(/\s+/);
    const own = lookUp(this.opening.commands, name);
    if (own !== undefined) return own.run(this, args);
    const { stdout, stderr } = await this.host.shell.type(text);
    this.host.site.pass(0);
    const hint = hintFor(text, stderr, this.host.site);
    // Warnings come before what they are about.
    return (
      ending(stderr.replaceAll('\r', '')) +
      ending(hint === '' ? '' : this.opening.paint.dim(`hint: ${hint}`)) +
      ending(stdout.replaceAll('\r', ''))
    );
  }

  /** Plays everything anew up to this instant; gives the line before which it stands, if one was under way. */
  async goBack(toUs: number): Promise<string | null> {
    const lines = this.#lines;
    this.host = this.opening.open();
    this.news = new News(this.host.site.play);
    this.opening.drill?.begin(this.host);
    this.#lines = [];
    let under: string | null = null;
    for (const line of lines) {
      if (line.toUs > toUs) {
        if (line.fromUs < toUs && !/^(wait|when)\b/.test(line.text)) under = line.text;
        break;
      }
      this.pass(line.fromUs - this.nowUs);
      await this.#run(line.text);
      this.#lines.push(line);
    }
    const last = this.#lines.at(-1)?.toUs ?? 0;
    const underFromUs = lines[this.#lines.length]?.fromUs ?? toUs;
    this.pass(Math.max(last, under === null ? toUs : underFromUs) - this.nowUs);
    this.news.skip();
    return under;
  }
}

function ending(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** A document, typed step by step into a simulated cluster. */
import { posix } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Restoration } from '../../experiment/host/containers/dataFiles.ts';
import { nameFolder } from '../../experiment/host/containers/files.ts';
import { type Look, lookOf } from '../../experiment/host/containers/look.ts';
import { seconds } from '../../experiment/host/containers/site.ts';
import type { Act, DockerHost } from '../../experiment/host/dockerHost.ts';
import { openHost } from '../../experiment/host/openHost.ts';
import type { Ran } from '../../experiment/host/shell/shell.ts';
import { namesIn } from '../../input/docker/files.ts';
import type { Runbook, Step, TypedLine } from './reading/step.ts';

/** Whoever reads on takes so long from one step to the next. */
const READING_S = 10;

/** Without colours, and without the ends of lines that terminals want. */
const plain = (text: string): string => stripVTControlCharacters(text).replaceAll('\r', '');

/** A line of a step, with what it printed and did. */
export interface Outcome {
  /** In the document. */
  readonly line: number;
  readonly text: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly acts: readonly Act[];
}

/** What became of a step. */
export interface StepRun {
  readonly step: Step;
  readonly outcomes: readonly Outcome[];
  readonly exitCode: number;
  readonly stderr: string;
  readonly unfollowed: readonly string[];
  /** The cluster before and after it, and when somebody has read on. */
  readonly before: Look;
  readonly after: Look;
  readonly later: Look;
  readonly restorations: readonly Restoration[];
  /** When a Sentinel first announced a new master, in ms; null: none did. */
  readonly switchedMs: number | null;
}

type Ending = Pick<StepRun, 'before' | 'after' | 'later' | 'unfollowed' | 'restorations' | 'switchedMs'>;

/** What the step that runs has done so far. */
interface Progress {
  readonly before: Look;
  readonly acts: number;
  readonly unfollowed: number;
  readonly restorations: number;
}

export class Rehearsal {
  readonly host: DockerHost;
  #seen = 0;
  #line = 0;
  /** Line of what is typed → what it did. */
  #acts = new Map<number, readonly Act[]>();

  constructor(prepared: PreparedRun, seed: number) {
    this.host = openHost(prepared, seed);
  }

  #take(): void {
    const { acts } = this.host;
    this.#acts.set(this.#line, [...(this.#acts.get(this.#line) ?? []), ...acts.slice(this.#seen)]);
    this.#seen = acts.length;
  }

  #begin(): Progress {
    const { acts, unfollowed, data, site } = this.host;
    return {
      before: lookOf(site),
      acts: acts.length,
      unfollowed: unfollowed.length,
      restorations: data.restorations.length,
    };
  }

  #end({ before, unfollowed, restorations }: Progress): Ending {
    const { host } = this;
    const after = lookOf(host.site);
    return {
      before,
      switchedMs: this.#switchedSince(before.atMs),
      after,
      later: after,
      unfollowed: host.unfollowed.slice(unfollowed),
      restorations: host.data.restorations.slice(restorations),
    };
  }

  /** When a Sentinel first announced a new master after this instant; null: none did. */
  #switchedSince(sinceMs: number): number | null {
    const { recorder, zeroUs } = this.host.site.play;
    const switched = recorder.announcements.find(
      ({ event, atUs }) => event === '+switch-master' && atUs - zeroUs > 1000 * sinceMs,
    );
    return switched === undefined ? null : (switched.atUs - zeroUs) / 1000;
  }

  /** `cd /srv/redis`: wherever the document has the project, that is here. */
  #nameFolders(text: string): void {
    const { files, folder } = this.host;
    for (const [, path = ''] of text.matchAll(/(?:^|[;&]\s*)cd\s+"?([\w./~-]+)"?/g)) {
      if (/^(?:-|[./]*)$/.test(path)) continue;
      nameFolder(files, posix.resolve(folder, path.replace(/^~/, '/root')), folder);
    }
  }

  /** Types lines into the shell; `onLine` hears of each that begins. */
  async #type(
    lines: readonly TypedLine[],
    onLine: (line: number) => void,
    stepFunctions?: ReadonlySet<string>,
  ): Promise<{ ran: Ran; outcomes: Outcome[] }> {
    const { host } = this;
    for (const { text } of lines) this.#nameFolders(text);
    this.#acts = new Map();
    this.#line = 0;
    this.#seen = host.acts.length;
    host.shell.onLine = (next) => {
      this.#take();
      onLine(next);
      this.#line = next;
      host.rounds = 0;
    };
    const ran = await host.shell.type(lines.map(({ text }) => text).join('\n'), stepFunctions);
    this.#take();
    const outcomes = ran.said.map(({ line, stdout, stderr }): Outcome => {
      const typed = lines[line - 1];
      const acts = this.#acts.get(line) ?? [];
      return {
        line: typed?.line ?? 0,
        text: typed?.text ?? '',
        stdout: plain(stdout),
        stderr: plain(stderr),
        acts,
      };
    });
    return { ran, outcomes };
  }

  /** `backup_YYYYMMDD.tar.gz` stands for the file that a step before has written. */
  #withDates(line: TypedLine): TypedLine {
    const text = line.text.replace(/[\w.-]*YYYY[\w.-]*/g, (name) => {
      const digits = name
        .replace(/[.+]/g, '\\$&')
        .replace(/YYYY/g, '\\d{4}')
        .replace(/MM|DD|HH|SS/g, '\\d{2}');
      const { files, folder } = this.host;
      return namesIn(files, folder).findLast((each) => new RegExp(`^${digits}$`).test(each)) ?? name;
    });
    return { ...line, text };
  }

  /** A step of a document for people, who take their time from one to the next. */
  async run(step: Step): Promise<StepRun> {
    const progress = this.#begin();
    const { ran, outcomes } = await this.#type(
      step.lines.map((line) => this.#withDates(line)),
      () => {},
    );
    const result = { step, outcomes, exitCode: ran.exitCode, stderr: ran.stderr, ...this.#end(progress) };
    if (this.#readOn() === 'started-again') return result;
    return { ...result, later: lookOf(this.host.site), switchedMs: this.#switchedSince(result.before.atMs) };
  }

  /** A script runs in one go; its steps are stretches of its lines. */
  async runScript(
    { steps, text: source, stepFunctions }: Runbook,
    given: readonly string[],
  ): Promise<StepRun[]> {
    this.host.shell.give(given);
    const lines = source.split('\n').map((text, index) => ({ text, line: index + 1 }));
    const ends = new Map<Step, Ending>();
    const stepAt = (line: number) => steps.findLast((step) => step.line <= line);
    let current: Step | undefined;
    let progress = this.#begin();
    /** Steps in which something was done: where a function is only defined, its step has not begun. */
    const begun = new Set<Step>();
    const finish = () => {
      if (current === undefined) return;
      const before = begun.has(current) ? ends.get(current)!.before : progress.before;
      ends.set(current, this.#end({ ...progress, before }));
      if (this.host.acts.length > progress.acts) begun.add(current);
    };
    const onLine = (line: number) => {
      const next = stepAt(line);
      if (next === current) return;
      finish();
      current = next;
      progress = this.#begin();
    };
    const { ran, outcomes } = await this.#type(lines, onLine, stepFunctions);
    finish();
    const last = current;
    return steps.flatMap((step): StepRun[] => {
      const end = ends.get(step);
      if (end === undefined) return [];
      const own = outcomes.filter(({ line }) => stepAt(line) === step);
      const [exitCode, stderr] = step === last ? [ran.exitCode, ran.stderr] : [0, ''];
      return [{ step, outcomes: own, exitCode, stderr, ...end }];
    });
  }

  /** After a clean-up somebody brings the cluster up again. */
  #readOn(): 'as-it-was' | 'started-again' {
    const { site } = this.host;
    site.pass(seconds(READING_S));
    if (site.boxes.length === 0 || site.boxes.some((box) => !box.isRemoved)) return 'as-it-was';
    site.start(site.boxes.filter(({ service }) => this.host.isActive(service)));
    return 'started-again';
  }
}

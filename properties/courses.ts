/** Obligations with a time limit: what begins with one event has to be kept by another in time. */
import type { EventName } from '../models/events.ts';
import { parseInstance, parseSwitch } from '../src/domain/document/payload.ts';
import type { SimulationEvent } from '../src/engine/world.ts';
import { isAlive, isOwnVote, lifeOfSpeaker, type Speaker, speakerOf } from './look.ts';
import { type CheckContext, type Checker, Findings } from './property.ts';
import { TICK_US } from './ticks.ts';

/** Of one Sentinel and master. */
export interface Course {
  readonly begins: EventName;
  /** What keeps it. */
  readonly kept: readonly EventName[];
  /** What makes it void. */
  readonly voids: readonly EventName[];
  /** In microseconds, without the tick; null: there is no limit. */
  limitUs(speaker: Speaker, context: CheckContext, begins: SimulationEvent): number | null;
  /** Void when anything is done meanwhile, or another one begins. */
  readonly isBrief?: true;
}

/** Which master an event is about; empty for those of the whole Sentinel. */
export function masterNamed({ event, message }: SimulationEvent): string {
  return event === '+switch-master' ? parseSwitch(message).master : parseInstance(message).master;
}

/** Events that a checker of these courses has to hear. */
export function heardBy(courses: readonly Course[]): EventName[] {
  return [...new Set(courses.flatMap(({ begins, kept, voids }) => [begins, ...kept, ...voids]))];
}

/** A checker that all of these courses are kept in time. */
export function courseChecker(context: CheckContext, courses: readonly Course[]): Checker {
  const { cluster, interference, lookAt } = context;
  const findings = new Findings();
  // S-TILT-1: what waited for a stopped process is read before its next tick notices.
  const isLeftAlone = (process: number, sinceUs: number) =>
    interference.isFreeSince(process, sinceUs - TICK_US);
  /** Since when, in microseconds, and for how long. */
  const open = courses.map(() => new Map<string, { readonly sinceUs: number; readonly limitUs: number }>());
  const begin = (announcement: SimulationEvent, key: string, index: number) => {
    const { process, node, atUs } = announcement;
    const speaker = speakerOf(cluster, announcement);
    const ownUs = speaker === null ? null : courses[index]!.limitUs(speaker, context, announcement);
    if (ownUs === null) return;
    const limitUs = ownUs + TICK_US;
    const begun = { sinceUs: atUs, limitUs };
    const life = lifeOfSpeaker(cluster, announcement);
    open[index]!.set(key, begun);
    lookAt(atUs + limitUs + 1, () => {
      if (open[index]!.get(key) !== begun || !isAlive(cluster, process, life)) return;
      if (!isLeftAlone(process, atUs)) return;
      findings.within(limitUs + 1, limitUs, `${node} waits for ${courses[index]!.kept[0]}`);
    });
  };
  const forget = (beginning: string) => {
    for (const each of open) for (const key of each.keys()) if (key.startsWith(beginning)) each.delete(key);
  };
  return {
    announced(announcement) {
      const { event, process, node, atUs } = announcement;
      const life = lifeOfSpeaker(cluster, announcement);
      if (event === '+vote-for-leader') {
        // S-VOTE-4: a vote for another moves the start time.
        if (!isOwnVote(cluster, announcement)) forget(`${life} `);
        return;
      }
      const key = `${life} ${masterNamed(announcement)}`;
      courses.forEach(({ begins, kept, voids, isBrief = false }, index) => {
        const begun = open[index]!.get(key);
        if (kept.includes(event) || voids.includes(event)) open[index]!.delete(key);
        if (begun !== undefined && kept.includes(event) && isLeftAlone(process, begun.sinceUs))
          findings.within(atUs - begun.sinceUs, begun.limitUs, `${node} until ${event}`);
        if (event !== begins) return;
        if (isBrief) open[index]!.clear();
        begin(announcement, key, index);
      });
    },
    acted() {
      courses.forEach(({ isBrief = false }, index) => {
        if (isBrief) open[index]!.clear();
      });
    },
    end: () => findings.verdict(),
  };
}

/** Losses that behave alike, as one line; what matters most comes first. */
import { isSurvived, type Range, type SurvivalSummary } from './fates.ts';
import type { Ground, Loss } from './losses.ts';
import { namesOf } from './names.ts';

/** A loss that was played. */
export interface Played {
  readonly loss: Loss;
  readonly fate: SurvivalSummary;
  readonly isMasterLost: boolean;
  /** Why nobody can write; null where writes go on. */
  readonly why: string | null;
}

export interface Line {
  /** What is lost, the plainest first; what only adds to one of these is left out. */
  readonly what: readonly string[];
  readonly isSurvived: boolean;
  readonly isMasterLost: boolean;
  readonly why: string | null;
  /** Over all losses of the line but those that only add to one that is not survived alone. */
  readonly fate: SurvivalSummary;
  readonly losses: readonly Loss[];
}

/** Where nothing else is wrong, five seconds of writes are worth a line. */
const MANY_WRITES = 50;

const shareOf = (runs: number, all: number) => (runs === 0 ? 'none' : runs === all ? 'all' : 'some');

function behaviourOf({ fate, isMasterLost, why }: Played): string {
  const { runs, replaced, stopped, stuck, emptied, inVain, lostWrites } = fate;
  const shares = [replaced, stopped, stuck, emptied, inVain].map((each) => shareOf(each, runs));
  const isDear = isSurvived(fate) && lostWrites[1] >= MANY_WRITES;
  return [...shares, isDear, isMasterLost, why].join('/');
}

function joined(ranges: readonly (Range | null)[]): Range | null {
  const known = ranges.filter((range) => range !== null);
  if (known.length === 0) return null;
  return [Math.min(...known.map(([from]) => from)), Math.max(...known.map(([, to]) => to))];
}

function total(fates: readonly SurvivalSummary[]): SurvivalSummary {
  const sum = (figure: 'runs' | 'replaced' | 'stopped' | 'stuck' | 'emptied' | 'inVain') =>
    fates.reduce((all, fate) => all + fate[figure], 0);
  return {
    runs: sum('runs'),
    replaced: sum('replaced'),
    stopped: sum('stopped'),
    stuck: sum('stuck'),
    emptied: sum('emptied'),
    inVain: sum('inVain'),
    failoverMs: joined(fates.map(({ failoverMs }) => failoverMs)),
    withoutWritesMs: joined(fates.map(({ withoutWritesMs }) => withoutWritesMs)),
    lostWrites: joined(fates.map(({ lostWrites }) => lostWrites)) ?? [0, 0],
  };
}

/** What one loss does comes before what takes two; all data gone is worse than a cluster out of order, that than no writes. */
function urgency({ fate, losses, isMasterLost, isSurvived: isFine }: Line): readonly number[] {
  const { runs, emptied, inVain, stuck, stopped, replaced } = fate;
  const fewest = Math.min(...losses.map(({ parts }) => parts.length));
  const isOfLinks = losses.every(({ parts }) => parts.some(({ kind }) => kind === 'link'));
  const shares = [emptied, stuck, inVain, stopped, replaced].map((each) => each / runs);
  const isHurt = Math.min(1, (emptied + stuck + inVain + stopped) / runs);
  return [isFine ? -3 : -fewest, isOfLinks && !isFine ? 0 : 1, isHurt, ...shares, Number(isMasterLost)];
}

function byUrgency(one: Line, other: Line): number {
  const [own, others] = [urgency(one), urgency(other)];
  const place = own.findIndex((value, index) => value !== others[index]);
  return place < 0 ? 0 : others[place]! - own[place]!;
}

export function linesOf(played: readonly Played[], ground: Ground): Line[] {
  const alike = new Map<string, Played[]>();
  const fatal = played.filter(({ loss, fate }) => loss.parts.length === 1 && !isSurvived(fate));
  // Whatever is lost beside something that is not survived alone changes nothing worth a line.
  const enoughOf = ({ loss: { parts, form } }: Played) =>
    fatal.find(({ loss }) => loss.form === form && parts.includes(loss.parts[0]!));
  for (const each of played) {
    const behaviour = behaviourOf(enoughOf(each) ?? each);
    alike.set(behaviour, [...(alike.get(behaviour) ?? []), each]);
  }
  const all = played.map(({ loss }) => loss);
  return [...alike.values()]
    .map((members): Line => {
      const { isMasterLost, why } = members[0]!;
      const telling = members.filter((each) => (enoughOf(each) ?? each) === each);
      const fate = total(telling.map((each) => each.fate));
      const losses = members.map(({ loss }) => loss);
      const what = namesOf(losses, all, ground);
      return { what, isSurvived: isSurvived(fate), isMasterLost, why, fate, losses };
    })
    .sort(byUrgency);
}

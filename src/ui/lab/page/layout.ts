/** Where things stand: Sentinels above, servers below them, clients at the bottom. Nodes never move. */
import type { Scenario } from '../../../domain/scenario/scenario.ts';

export type Point = readonly [number, number];
export type NodeKind = 'sentinel' | 'server' | 'client';

export interface Place {
  readonly name: string;
  readonly kind: NodeKind;
  readonly x: number;
  readonly y: number;
  /** Half the width of a client's box; otherwise the radius. */
  readonly reach: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** From units of the picture to pixels. */
  readonly scale: number;
  /** Too narrow for words beside a node: they stand below it, and are short. */
  readonly isTight: boolean;
  /** From one column to the next. */
  readonly every: number;
  /** Of the words in a narrow picture, in its own units. */
  readonly fontSize: number;
  readonly places: ReadonlyMap<string, Place>;
}

const LEAST_BESIDE = 215;
const NARROWEST = 60;
/** The picture is this much larger than its units: at least, and at most. */
export type Scales = readonly [number, number];
export const USUAL: Scales = [0.92, 1.4];
export const LARGE: Scales = [0.92, 2.4];
const clamp = (value: number, least: number, most: number) => Math.min(most, Math.max(least, value));

export function layoutOf({ deployment, clients }: Scenario, pixels: Point, scales: Scales): Layout {
  const sentinels = deployment.sentinels.map(({ name }) => name);
  const masters = deployment.redis.filter(({ config }) => config.replicaof === null);
  const replicas = deployment.redis.filter(({ config }) => config.replicaof !== null);
  const servers = [...masters, ...replicas].map(({ name }) => name);
  const columns = Math.max(sentinels.length, servers.length, 1);
  const scale = clamp(Math.min(pixels[0] / 880, pixels[1] / 390), ...scales);
  const [width, height] = [pixels[0] / scale, pixels[1] / scale];
  const isTight = (width - 78) / columns < LEAST_BESIDE;
  const every = isTight ? width / columns : Math.min(340, (width - 78 - 210) / Math.max(1, columns - 1));
  const first = isTight ? every / 2 : 78;
  const rows = isTight
    ? [height < 330 ? 46 : 70, height * (height < 330 ? 0.47 : 0.52), height - 48]
    : [height < 360 ? 74 : 84, height * 0.55, height - 36];
  const [eye, disc] = isTight
    ? [clamp(every / 7, Math.min(17, every / 2 - 4), 23), clamp(every / 5.5, Math.min(20, every / 2 - 2), 30)]
    : [23, height < 360 ? 28 : 32];
  const places = new Map<string, Place>();
  const add = (names: readonly string[], kind: NodeKind, y: number, reach: number) => {
    names.forEach((name, column) => {
      places.set(name, { name, kind, x: first + column * every, y, reach });
    });
  };
  add(sentinels, 'sentinel', rows[0]!, eye);
  add(servers, 'server', rows[1]!, disc);
  const taken = new Set<number>();
  // Their boxes are wider than such columns.
  const isCrowded = every < NARROWEST;
  const inOrder = [...clients].sort((a, b) => Number(b.at !== null) - Number(a.at !== null));
  for (const [place, { name, at }] of inOrder.entries()) {
    const beside = Math.max(servers.indexOf(at ?? ''), sentinels.indexOf(at ?? ''));
    const wished = beside >= 0 ? beside : Math.floor((columns - 1) / 2);
    const column = nearestFree(wished, taken, columns);
    taken.add(column);
    const reach = name.length * (isTight ? 4 : 4.5) + (isTight ? 10 : 16);
    const y = rows[2]! - (isTight ? 16 : 0);
    const x = isCrowded ? (width * (place + 1)) / (clients.length + 1) : first + column * every;
    places.set(name, { name, kind: 'client', x, y, reach });
  }
  return { width, height, scale, isTight, every, fontSize: clamp(every / 10, 11.5, 15), places };
}

function nearestFree(wished: number, taken: ReadonlySet<number>, columns: number): number {
  for (let away = 0; away <= columns; away++) {
    for (const column of [wished + away, wished - away])
      if (column >= 0 && column < columns && !taken.has(column)) return column;
  }
  return wished;
}

/** A way between two nodes: a curve with one point that bends it. */
export interface Way {
  readonly from: Point;
  readonly bend: Point;
  readonly to: Point;
}

const edgeOf = ({ kind, reach }: Place) => (kind === 'client' ? 20 : reach + (kind === 'server' ? 4 : 5));

/** Neighbours of a row talk above it, everything else goes straight. */
export function wayBetween(a: Place, b: Place, { isTight }: Layout): Way {
  const [reachA, reachB] = [edgeOf(a), edgeOf(b)];
  if (a.kind === b.kind && a.y === b.y) {
    const away = Math.abs(b.x - a.x);
    const side = Math.sign(b.x - a.x);
    const isFar = away > (isTight ? 170 : 400);
    const [out, up] = isFar ? [0.25, 0.97] : [0.72, 0.69];
    const rise = Math.min(isTight ? 62 : 84, away * 0.115 + reachA + 10);
    return {
      from: [a.x + side * reachA * out, a.y - reachA * up],
      bend: [(a.x + b.x) / 2, a.y - rise - (isTight && isFar ? 8 : 0)],
      to: [b.x - side * reachB * out, b.y - reachB * up],
    };
  }
  const away = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / away, (b.y - a.y) / away];
  const from: Point = [a.x + ux * reachA, a.y + uy * reachA];
  const to: Point = [b.x - ux * reachB, b.y - uy * reachB];
  return { from, bend: [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2], to };
}

export function pointOn({ from, bend, to }: Way, part: number): Point {
  const rest = 1 - part;
  const mix = (a: number, b: number, c: number) => rest * rest * a + 2 * rest * part * b + part * part * c;
  return [mix(from[0], bend[0], to[0]), mix(from[1], bend[1], to[1])];
}

export function pathOf({ from, bend, to }: Way): string {
  return `M${from.join()}Q${bend.join()} ${to.join()}`;
}

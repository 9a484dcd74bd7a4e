/** Lays out the messages of a step as numbered arrows, with labels that cover no card and no other label. */
import { clamp } from 'es-toolkit';
import { RECENT_MS, type StepMessage } from '../../stepMessages.ts';
import type { Box, DiagramLayout, Point } from './diagramLayout.ts';
import { isOnSideOf, messageRoute, type SideArea, stopOn } from './partitionAreas.ts';
import { type Polyline, partOf, pointOn, routeFromOutside } from './routes.ts';

export const LABEL_HEIGHT = 20;
export const LABEL_FONT_SIZE = 13;
const PARALLEL_OFFSET = 16;
/** The fraction of its route at which a message ends that nobody receives. */
export const LOST_AT = 0.85;

export interface Arrow {
  readonly message: StepMessage;
  readonly round: number;
  /** As far as the message gets. */
  readonly route: Polyline;
  /** The request, and then its outcome if it has one. Arrows that differ only in their recipient share this list. */
  readonly labels: readonly { readonly text: string; readonly box: Box }[];
  /** The point of the route that the labels belong to. */
  readonly anchor: Point;
}

export const boxAround = (x: number, y: number, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function outcomeOf({ state, label, ageMs }: StepMessage, to = ''): string {
  if (state === 'blocked') return `cannot reach ${to}`;
  if (state === 'lost') return 'no reply';
  if (state === 'under way') return 'not yet arrived';
  return [
    label.topic === 'operator' && 'from an operator',
    state === 'answered' && label.answer !== '' && `${to}: ${label.answer}`,
    ageMs > RECENT_MS && `${Math.round(ageMs / 1000)} s ago`,
  ]
    .filter(Boolean)
    .join(', ');
}

function nearestPoint(route: Polyline, { x, y, width }: Box): Point {
  const distance = (point: Point): number => Math.hypot(point[0] - x - width / 2, point[1] - y);
  return route.toSorted((a, b) => distance(a) - distance(b))[0]!;
}

/** A route that passes the row of the servers is labelled above it, away from the writes. */
function labelledPartOf(route: Polyline, { rows }: DiagramLayout): Polyline {
  if (rows.length < 3) return route;
  const { top, bottom } = rows[1]!;
  const above = route.filter(([, y]) => y < top);
  return above.length > 1 && route.some(([, y]) => y > bottom) ? above : route;
}

/** Positions along the route, on it and beside it, with the two labels in one line or in two. */
function* candidatesFor(
  route: Polyline,
  widths: readonly number[],
  layout: DiagramLayout,
): Generator<{ anchor: Point; boxes: Box[]; bounds: Box; cost: number }> {
  for (const isStacked of [true, false]) {
    const width = isStacked ? Math.max(...widths) : widths[0]! + (widths[1] ?? 0);
    const height = LABEL_HEIGHT * (isStacked ? widths.length : 1);
    for (let tenth = 1; tenth < 10; tenth++) {
      const anchor = pointOn(route, tenth / 10);
      for (const dx of [0, -0.3, 0.3, -0.6, 0.6, -1.2, 1.2])
        for (const dy of [0, 10, -10, 22, -22, 36, -36, 54, -54, 76]) {
          const middle = clamp(anchor[0] + dx * width, width / 2 + 2, layout.width - width / 2 - 2);
          const { x, y } = boxAround(middle, anchor[1] + dy, width, height);
          if (y < 0 || y + height > layout.height) continue;
          const boxes = widths.map((own, index): Box => {
            if (isStacked) return { x, y: y + index * LABEL_HEIGHT, width, height: LABEL_HEIGHT };
            return { x: x + index * widths[0]!, y, width: own, height: LABEL_HEIGHT };
          });
          const cost =
            Math.abs(tenth - 5) * 3 +
            Math.abs(middle - anchor[0]) / 4 +
            Math.abs(dy) / 2 +
            (isStacked ? 0 : 15);
          yield { anchor, boxes, bounds: boxAround(middle, anchor[1] + dy, width + 6, height + 4), cost };
        }
    }
  }
}

export function layOutArrows(
  rounds: readonly (readonly StepMessage[])[],
  layout: DiagramLayout,
  areas: readonly SideArea[],
  widthOf: (text: string) => number,
): Arrow[] {
  const all = rounds.flatMap((messages, round) => messages.map((message) => ({ message, round })));
  const routes = all.map(({ message: { from, to, state } }, index) => {
    if (!layout.places.has(from)) return routeFromOutside(layout.places.get(to)!, layout);
    const earlier = all
      .slice(0, index)
      .filter(({ message }) => [from, to].includes(message.from) && [from, to].includes(message.to));
    const route = messageRoute(
      layout.places.get(from)!,
      layout.places.get(to)!,
      layout,
      areas,
      earlier.length * PARALLEL_OFFSET,
    );
    if (state === 'blocked') return partOf(route, stopOn(route, areas));
    return state === 'lost' ? partOf(route, LOST_AT) : route;
  });
  // Each has the cost of covering it.
  const obstacles: (readonly [Box, number])[] = [
    ...[...layout.places.values()].map((card) => [card, 5000] as const),
    ...layout.frames.map((frame) => [{ ...frame, height: LABEL_HEIGHT }, 5000] as const),
    ...routes.flatMap((route) => [
      [boxAround(...route.at(-1)!, 18, 22), 300] as const,
      [boxAround(...route[0]!, 10, 14), 100] as const,
    ]),
  ];
  const lines = routes.map((route) => route.map((point) => boxAround(...point, 4, 4)));
  const keys = all.map(({ message, round }) =>
    [round, message.from, message.label.text, outcomeOf(message)].join(),
  );
  const arrows: Arrow[] = [];
  for (const [index, { message, round }] of all.entries()) {
    const route = routes[index]!;
    const shared = arrows[keys.indexOf(keys[index]!)]?.labels;
    if (shared !== undefined) {
      arrows.push({ message, round, route, labels: shared, anchor: nearestPoint(route, shared[0]!.box) });
      continue;
    }
    const recipients = all.filter((_, other) => keys[other] === keys[index]).map((each) => each.message.to);
    const texts = [
      `${round + 1}. ${message.label.text}`,
      outcomeOf(message, recipients.sort().join(', ')),
    ].filter(Boolean);
    const previous = arrows.findLast(
      (each) => each.message.from === message.from && each.message.to === message.to,
    );
    const previousY = previous?.labels[0]?.box.y ?? 0;
    let best = { anchor: route[0]!, boxes: [] as Box[], cost: Number.POSITIVE_INFINITY };
    for (const candidate of candidatesFor(
      labelledPartOf(route, layout),
      texts.map((text) => widthOf(text) + 12),
      layout,
    )) {
      for (const [box, cost] of obstacles) if (overlap(box, candidate.bounds)) candidate.cost += cost;
      if (candidate.cost >= best.cost) continue;
      const { x, y, width, height } = candidate.bounds;
      if (!isOnSideOf(message.from, [x + width / 2, y + height / 2], areas)) candidate.cost += 80;
      for (const [other, points] of lines.entries())
        candidate.cost +=
          points.filter((box) => overlap(box, candidate.bounds)).length *
          (keys[other] === keys[index] ? 3 : 8);
      // Labels between the same two cards read from top to bottom.
      if (y < previousY) candidate.cost += 40;
      if (candidate.cost < best.cost) best = candidate;
    }
    for (const box of best.boxes) obstacles.push([box, 5000]);
    const labels = best.boxes.map((box, line) => ({ text: texts[line]!, box }));
    arrows.push({ message, round, route, labels, anchor: best.anchor });
  }
  return arrows;
}

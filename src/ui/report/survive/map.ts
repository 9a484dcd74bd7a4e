/** A cluster as a map: machines with what is on them; a line between two says what comes of losing both. */

import type { Loss, PartKind } from '../../../analysis/survive/losses.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { firstMaster } from '../../../simulation/run/groups.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { type Frame, picture, pixels, text } from '../../../util/html/plot.ts';

type Nodes = readonly string[];

interface Place {
  readonly nodes: Nodes;
  readonly x: number;
  readonly y: number;
}

const LINE_HEIGHT = 24;
const SIGN_WIDTH = 7.4;
const PADDING = 14;
const GLYPH = 22;

/** Whether a loss of just these, crash and silence, is survived. */
type Verdict = (kind: PartKind, ...ends: readonly Nodes[]) => boolean;

function verdictOf({ lines }: Survival): Verdict {
  const keyOf = (kind: PartKind, ends: readonly Nodes[]) =>
    `${kind}: ${ends
      .map((nodes) => nodes.join())
      .sort()
      .join(' | ')}`;
  const isPlain = ({ parts }: Loss) => parts.every(({ kind }) => kind !== 'link' && kind === parts[0]!.kind);
  const fatal = lines
    .filter(({ isSurvived }) => !isSurvived)
    .flatMap(({ losses }) => losses.filter(isPlain))
    .map(({ parts }) =>
      keyOf(
        parts[0]!.kind,
        parts.flatMap(({ ends }) => ends),
      ),
    );
  const known = new Set(fatal);
  return (kind, ...ends) => !known.has(keyOf(kind, ends));
}

/** Round the middle, the machine of the master on top, and as far apart as there is room. */
function placesOf(machines: readonly Nodes[], { width, height }: Frame): Place[] {
  const widest = Math.max(...machines.map(widthOf));
  const tallest = Math.max(...machines.map(heightOf));
  const isCramped = 2 * widest + PADDING > width;
  const spots = machines.map((_, place): readonly [number, number] => {
    // One below the other, at both sides in turn: so the lines can be seen beside them.
    if (isCramped) return [place % 2, place];
    const angle = 2 * Math.PI * (place / machines.length - 1 / 4);
    return [Math.cos(angle), Math.sin(angle)];
  });
  const spread = (values: readonly number[], from: number, to: number) => {
    const [least, greatest] = [Math.min(...values), Math.max(...values)];
    if (greatest - least < 0.01) return values.map(() => (from + to) / 2);
    return values.map((value) => from + ((value - least) / (greatest - least)) * (to - from));
  };
  const edge = (size: number) => size / 2 + 2;
  const x = spread(
    spots.map(([across]) => across),
    edge(widest),
    width - edge(widest),
  );
  const y = spread(
    spots.map(([, down]) => down),
    edge(tallest),
    height - edge(tallest),
  );
  return machines.map((nodes, place) => ({ nodes, x: x[place]!, y: y[place]! }));
}

const widthOf = (nodes: Nodes) =>
  2 * PADDING + GLYPH + SIGN_WIDTH * Math.max(...nodes.map(({ length }) => length));
const heightOf = (nodes: Nodes) => LINE_HEIGHT * nodes.length + PADDING;

const colourOf = (isSurvived: boolean) => (isSurvived ? 'var(--good)' : 'var(--bad)');

function way(one: Place, other: Place, isSurvived: boolean): Markup {
  const colour = colourOf(isSurvived);
  const [x, y] = [(one.x + other.x) / 2, (one.y + other.y) / 2];
  return html`<line x1="${pixels(one.x)}" y1="${pixels(one.y)}" x2="${pixels(other.x)}" y2="${pixels(other.y)}" stroke="${colour}" stroke-width="${isSurvived ? 2 : 1.5}"${isSurvived ? null : html` stroke-dasharray="3 5"`}/>${text(x, y + 5, isSurvived ? '✓' : '✗', 'middle', `halo large ${isSurvived ? 'good' : 'bad'}`)}`;
}

/** A master is a full disc, a replica a ring, a Sentinel an eye. */
function glyph(x: number, y: number, role: 'master' | 'replica' | 'sentinel', colour: string): Markup {
  if (role === 'sentinel')
    return html`<ellipse cx="${x}" cy="${y}" rx="8" ry="5" fill="none" stroke="${colour}" stroke-width="1.5"/><circle cx="${x}" cy="${y}" r="2" fill="${colour}"/>`;
  return html`<circle cx="${x}" cy="${y}" r="5.5" fill="${role === 'master' ? colour : 'none'}" stroke="${colour}" stroke-width="1.5"/>`;
}

function machine({ nodes, x, y }: Place, survival: Survival, verdict: Verdict): Markup {
  const { deployment } = survival.ground;
  const master = firstMaster(deployment);
  const [width, height] = [widthOf(nodes), heightOf(nodes)];
  const [left, top] = [pixels(x - width / 2), pixels(y - height / 2)];
  const isSurvived = verdict('machine', nodes);
  return html`<rect x="${left}" y="${top}" width="${pixels(width)}" height="${height}" rx="10" fill="var(--bg)" stroke="${colourOf(isSurvived)}" stroke-width="2"${isSurvived ? null : html` stroke-dasharray="3 5"`}/>${nodes.map(
    (name, place) => {
      const isServer = deployment.redis.some((node) => node.name === name);
      const role = name === master ? 'master' : isServer ? 'replica' : 'sentinel';
      const middle = pixels(top + PADDING / 2 + LINE_HEIGHT * (place + 0.5));
      const isSpared = verdict('process', [name]);
      const colour = isSpared ? 'var(--ink)' : 'var(--bad)';
      return html`${glyph(left + PADDING + 6, middle, role, colour)}${text(left + PADDING + GLYPH, middle + 4.5, name, 'start', isSpared ? 'name' : 'bad')}`;
    },
  )}`;
}

export function map(survival: Survival): Markup {
  const { deployment } = survival.ground;
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()].sort(
    (a, b) => Number(b.includes(master)) - Number(a.includes(master)),
  );
  const verdict = verdictOf(survival);
  const tallest = Math.max(...machines.map(heightOf));
  const wide = machines.length < 2 ? tallest + 4 : 160 + tallest + 24 * machines.length;
  const narrow = machines.length < 2 ? tallest + 4 : (tallest + 36) * Math.max(2, machines.length * 0.9);
  return picture(
    'The machines of the cluster, and which two can be lost together',
    { wide, narrow },
    (frame) => {
      const places = placesOf(machines, frame);
      return html`${places.flatMap((one, place) =>
        places.slice(place + 1).map((other) => way(one, other, verdict('machine', one.nodes, other.nodes))),
      )}${places.map((place) => machine(place, survival, verdict))}`;
    },
  );
}

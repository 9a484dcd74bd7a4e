/**
 * Draws a cluster as an SVG map of machines and their nodes. The line between two machines shows whether
 * losing both is survived.
 */

import { firstMaster } from '../../../simulation/run/masterGroups.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { type ChartFrame, renderChart, roundPixels, svgText } from '../../../util/html/plot.ts';
import type { ComponentFailure, ComponentKind } from '../failures.ts';
import type { Survival } from '../survive.ts';

type MachineMembers = readonly string[];

interface MachinePosition {
  readonly nodes: MachineMembers;
  readonly x: number;
  readonly y: number;
}

const LINE_HEIGHT = 24;
const CHAR_WIDTH = 7.4;
const PADDING = 14;
const GLYPH_WIDTH = 22;

/**
 * Returns true if the cluster survives the loss of exactly these components, whether they crash or just stop
 * responding.
 */
type SurvivalLookup = (kind: ComponentKind, ...ends: readonly MachineMembers[]) => boolean;

function createSurvivalLookup({ lines }: Survival): SurvivalLookup {
  const keyOf = (kind: ComponentKind, ends: readonly MachineMembers[]) =>
    `${kind}: ${ends
      .map((nodes) => nodes.join())
      .sort()
      .join(' | ')}`;
  const hasSingleKind = ({ parts }: ComponentFailure) =>
    parts.every(({ kind }) => kind !== 'link' && kind === parts[0]!.kind);
  const fatal = lines
    .filter(({ isSurvived }) => !isSurvived)
    .flatMap(({ failures }) => failures.filter(hasSingleKind))
    .map(({ parts }) =>
      keyOf(
        parts[0]!.kind,
        parts.flatMap(({ ends }) => ends),
      ),
    );
  // The map has no frames for pods, so their failures mark their nodes.
  const inFatalPods = lines
    .filter(({ isSurvived }) => !isSurvived)
    .flatMap(({ failures }) => failures)
    .flatMap(({ parts }) => (parts.length === 1 && parts[0]!.kind === 'pod' ? parts[0]!.ends.flat() : []));
  const fatalKeys = new Set([...fatal, ...inFatalPods.map((name) => keyOf('process', [[name]]))]);
  return (kind, ...ends) => !fatalKeys.has(keyOf(kind, ends));
}

/** Arranges the machines in a circle that fills the frame, with the master's machine at the top. */
function layOutMachines(
  machines: readonly MachineMembers[],
  { width, height }: ChartFrame,
): MachinePosition[] {
  const widest = Math.max(...machines.map(widthOf));
  const tallest = Math.max(...machines.map(heightOf));
  const isCramped = 2 * widest + PADDING > width;
  const spots = machines.map((_, index): readonly [number, number] => {
    // In a narrow frame, stack the machines on alternating sides, so that the lines stay visible.
    if (isCramped) return [index % 2, index];
    const angle = 2 * Math.PI * (index / machines.length - 1 / 4);
    return [Math.cos(angle), Math.sin(angle)];
  });
  const scale = (values: readonly number[], from: number, to: number) => {
    const [min, max] = [Math.min(...values), Math.max(...values)];
    if (max - min < 0.01) return values.map(() => (from + to) / 2);
    return values.map((value) => from + ((value - min) / (max - min)) * (to - from));
  };
  const edge = (size: number) => size / 2 + 2;
  const x = scale(
    spots.map(([unitX]) => unitX),
    edge(widest),
    width - edge(widest),
  );
  const y = scale(
    spots.map(([, unitY]) => unitY),
    edge(tallest),
    height - edge(tallest),
  );
  return machines.map((nodes, index) => ({ nodes, x: x[index]!, y: y[index]! }));
}

const widthOf = (nodes: MachineMembers) =>
  2 * PADDING + GLYPH_WIDTH + CHAR_WIDTH * Math.max(...nodes.map(({ length }) => length));
const heightOf = (nodes: MachineMembers) => LINE_HEIGHT * nodes.length + PADDING;

const colourOf = (isSurvived: boolean) => (isSurvived ? 'var(--good)' : 'var(--bad)');

function pairLine(one: MachinePosition, other: MachinePosition, isSurvived: boolean): Markup {
  const colour = colourOf(isSurvived);
  const [x, y] = [(one.x + other.x) / 2, (one.y + other.y) / 2];
  return html`<line x1="${roundPixels(one.x)}" y1="${roundPixels(one.y)}" x2="${roundPixels(other.x)}" y2="${roundPixels(other.y)}" stroke="${colour}" stroke-width="${isSurvived ? 2 : 1.5}"${isSurvived ? null : html` stroke-dasharray="3 5"`}/>${svgText(x, y + 5, isSurvived ? '✓' : '✗', 'middle', `halo large ${isSurvived ? 'good' : 'bad'}`)}`;
}

/** A master is a filled circle, a replica is a ring, and a Sentinel is an eye. */
function glyph(x: number, y: number, role: 'master' | 'replica' | 'sentinel', colour: string): Markup {
  if (role === 'sentinel')
    return html`<ellipse cx="${x}" cy="${y}" rx="8" ry="5" fill="none" stroke="${colour}" stroke-width="1.5"/><circle cx="${x}" cy="${y}" r="2" fill="${colour}"/>`;
  return html`<circle cx="${x}" cy="${y}" r="5.5" fill="${role === 'master' ? colour : 'none'}" stroke="${colour}" stroke-width="1.5"/>`;
}

function machineMarkup(
  { nodes, x, y }: MachinePosition,
  survival: Survival,
  survives: SurvivalLookup,
): Markup {
  const { deployment } = survival.topology;
  const master = firstMaster(deployment);
  const [width, height] = [widthOf(nodes), heightOf(nodes)];
  const [left, top] = [roundPixels(x - width / 2), roundPixels(y - height / 2)];
  const isSurvived = survives('machine', nodes);
  return html`<rect x="${left}" y="${top}" width="${roundPixels(width)}" height="${height}" rx="10" fill="var(--bg)" stroke="${colourOf(isSurvived)}" stroke-width="2"${isSurvived ? null : html` stroke-dasharray="3 5"`}/>${nodes.map(
    (name, index) => {
      const isServer = deployment.redis.some((node) => node.name === name);
      const role = name === master ? 'master' : isServer ? 'replica' : 'sentinel';
      const middle = roundPixels(top + PADDING / 2 + LINE_HEIGHT * (index + 0.5));
      const isProcessSurvived = survives('process', [name]);
      const colour = isProcessSurvived ? 'var(--ink)' : 'var(--bad)';
      return html`${glyph(left + PADDING + 6, middle, role, colour)}${svgText(left + PADDING + GLYPH_WIDTH, middle + 4.5, name, 'start', isProcessSurvived ? 'name' : 'bad')}`;
    },
  )}`;
}

export function machineMap(survival: Survival): Markup {
  const { deployment } = survival.topology;
  const master = firstMaster(deployment);
  const machines = [...deployment.boxes.values()].sort(
    (a, b) => Number(b.includes(master)) - Number(a.includes(master)),
  );
  const survives = createSurvivalLookup(survival);
  const tallest = Math.max(...machines.map(heightOf));
  const wide = machines.length < 2 ? tallest + 4 : 160 + tallest + 24 * machines.length;
  const narrow = machines.length < 2 ? tallest + 4 : (tallest + 36) * Math.max(2, machines.length * 0.9);
  return renderChart(
    'The hosts of the cluster, and which two may fail together',
    { wide, narrow },
    (frame) => {
      const positions = layOutMachines(machines, frame);
      return html`${positions.flatMap((one, index) =>
        positions
          .slice(index + 1)
          .map((other) => pairLine(one, other, survives('machine', one.nodes, other.nodes))),
      )}${positions.map((index) => machineMarkup(index, survival, survives))}`;
    },
  );
}

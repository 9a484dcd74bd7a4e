/** The messages in flight, and their legend. A click on a message shows its fields. */

import type { ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { clamp } from '../../../../util/clamp.ts';
import { MESSAGE_GROUPS } from '../../visibleParts.ts';
import { openInspector } from '../inspector.tsx';
import { visibleParts } from '../lessonProgress.ts';
import { colourClassOf } from '../masterColours.ts';
import { MenuItem, openPopover } from '../Popover.tsx';
import { setPlaying } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { isQuizOpen } from '../store.ts';
import { textWidth } from '../textWidth.ts';
import type { Box, Layout } from './diagramLayout.ts';
import type { Dot } from './messageAnimation.ts';
import { PartitionLegend } from './Partitions.tsx';

const LABEL_FONT_SIZE = 13;
const LABEL_HEIGHT = 20;
const DOT_SIZE = 9;
const TOUCH_RADIUS = 16;

const routeText = ({ from, to }: Dot) => shortenNames.value(`${from} → ${to}`);
const inspectMessage = (dot: Dot, anchor: Element) =>
  void openInspector(anchor, `Message ${routeText(dot)}`, { row: dot.row });

/** Heartbeats are the subject of a step that names them. */
const isFaint = ({ group }: Pick<Dot, 'group'>) =>
  group === 'heartbeats' && visibleParts.value.messages === undefined;
const classOf = (dot: Pick<Dot, 'group' | 'isReply'>) =>
  `${dot.group}${dot.isReply ? ' reply' : ''}${isFaint(dot) ? ' faint' : ''}`;

const colourOf = ({ master, isLostWrite }: Dot) =>
  isLostWrite && !isQuizOpen.value ? 'lost' : colourClassOf(master);

const boxAround = (x: number, y: number, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** A label stays in the gap between two rows. If another is in its way, the message remains a dot. */
function placeLabels(dots: readonly Dot[], { rows, gap, width }: Layout): Map<Dot, Box> {
  const labels = new Map<Dot, Box>();
  const reach = LABEL_HEIGHT / 2 + 2;
  for (const dot of dots.filter(({ text }) => text !== '')) {
    const { bottom } = rows.findLast((row) => row.bottom <= dot.y)!;
    const labelWidth = textWidth(shortenNames.value(dot.text), LABEL_FONT_SIZE) + 16;
    const x = clamp(dot.x, labelWidth / 2, width - labelWidth / 2);
    const box = boxAround(x, clamp(dot.y, bottom + reach, bottom + gap - reach), labelWidth, LABEL_HEIGHT);
    if (![...labels.values()].some((other) => overlap(box, other))) labels.set(dot, box);
  }
  return labels;
}

/** The groups differ in shape, so that they need no colour. */
function DotShape({ group }: Pick<Dot, 'group'>): JSX.Element {
  if (group === 'replication') return <rect class="dot" x={-3.5} y={-3.5} width={7} height={7} />;
  if (group === 'failover') return <path class="dot" d="M0-5 5 0 0 5-5 0z" />;
  if (group === 'queries') return <path class="dot" d="M0-3.5 3.5 3h-7z" />;
  return <circle class="dot" r={group === 'writes' ? 4 : 2.6} />;
}

interface DotsProps {
  readonly dots: ReadonlySignal<readonly Dot[]>;
}

export function Messages({ dots, layout }: DotsProps & { readonly layout: Layout }): JSX.Element {
  const labels = placeLabels(dots.value, layout);
  const isCovered = ({ x, y }: Dot) =>
    [...labels.values()].some((box) => overlap(box, boxAround(x, y, DOT_SIZE, DOT_SIZE)));
  const plain = dots.value.filter((dot) => !labels.has(dot) && !isCovered(dot));
  // A line would suggest a connection where a message is lost, and replication has its own lines.
  const routed = dots.value.filter(({ group, opacity }) => group !== 'replication' && opacity === 1);
  const routesOf = (faint: boolean) =>
    [...new Set(routed.filter((dot) => isFaint(dot) === faint).map(({ path }) => path))].join('');
  const pointerProps = (dot: Dot) => ({
    // A moving dot would be gone before the click ends.
    onPointerDown: () => setPlaying(false),
    onClick: (event: Event) => inspectMessage(dot, event.currentTarget as Element),
  });
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing here takes the focus; the legend lists the same messages
    <g aria-hidden="true">
      <path class="routes" stroke-opacity={0.25} d={routesOf(true)} />
      <path class="routes" d={routesOf(false)} />
      {plain.map((dot) => (
        <circle
          key={`touch ${dot.row}`}
          class="touch"
          cx={dot.x}
          cy={dot.y}
          r={TOUCH_RADIUS}
          {...pointerProps(dot)}
        />
      ))}
      {plain.map((dot) => (
        <g
          key={dot.row}
          class={`message ${classOf(dot)} ${colourOf(dot)}`}
          transform={`translate(${dot.x} ${dot.y})`}
          opacity={dot.opacity}
          {...pointerProps(dot)}
        >
          <DotShape group={dot.group} />
        </g>
      ))}
      {[...labels].map(([dot, box]) => (
        <g
          key={`label ${dot.row}`}
          class={`message labelled ${classOf(dot)} ${colourOf(dot)}`}
          {...pointerProps(dot)}
        >
          <rect {...box} rx={LABEL_HEIGHT / 2} />
          <text x={box.x + box.width / 2} y={box.y + 14} font-size={LABEL_FONT_SIZE}>
            {shortenNames.value(dot.text)}
          </text>
        </g>
      ))}
    </g>
  );
}

function openMessageList(dots: readonly Dot[], anchor: Element): void {
  setPlaying(false);
  const sorted = MESSAGE_GROUPS.flatMap((group) => dots.filter((dot) => dot.group === group));
  openPopover(anchor, 'Messages in the diagram', () =>
    sorted.length === 0 ? (
      <p class="why" id="why">
        There are none at this instant.
      </p>
    ) : (
      sorted.map((dot) => (
        <MenuItem
          key={dot.row}
          label={routeText(dot)}
          note={dot.text || dot.group}
          onSelect={() => inspectMessage(dot, anchor)}
        />
      ))
    ),
  );
}

export function MessageLegend({ dots }: DotsProps): JSX.Element | null {
  const groups = MESSAGE_GROUPS.filter((group) => visibleParts.value.messages?.includes(group) ?? true);
  if (groups.length === 0) return null;
  const entries = [
    ...groups.map((group) => ({ group, isReply: false })),
    { group: groups[0]!, isReply: true },
  ];
  return (
    <ul class="message-legend" aria-label="Message legend">
      <li>
        <button
          type="button"
          id="messages"
          aria-haspopup="dialog"
          onClick={(event) => openMessageList(dots.value, event.currentTarget)}
        >
          Messages <span aria-hidden="true">▾</span>
        </button>
      </li>
      {entries.map((entry) => (
        <li key={classOf(entry)}>
          <svg class={classOf(entry)} viewBox="-6 -6 12 12" aria-hidden="true">
            <DotShape group={entry.group} />
          </svg>
          {entry.isReply ? 'replies' : entry.group}
        </li>
      ))}
      <PartitionLegend />
    </ul>
  );
}

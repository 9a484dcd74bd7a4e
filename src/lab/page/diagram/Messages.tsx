/** The messages in flight, and their legend. A click on a message shows its fields. */

import type { ReadonlySignal } from '@preact/signals';
import { clamp } from 'es-toolkit';
import type { JSX } from 'preact';
import { MESSAGE_GROUPS } from '../../visibleParts.ts';
import { openInspector } from '../inspector.tsx';
import { lessonStepIndex, replayStep, stepRounds, visibleParts } from '../lessonProgress.ts';
import { colourClassOf } from '../masterColours.ts';
import { MenuItem, openPopover } from '../Popover.tsx';
import { prefersReducedMotion, setPlaying } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { isQuizOpen } from '../store.ts';
import { textWidth } from '../textWidth.ts';
import { type Arrow, boxAround, LABEL_FONT_SIZE, LABEL_HEIGHT, overlap } from './arrowLayout.ts';
import type { Box, DiagramLayout } from './diagramLayout.ts';
import type { Dot } from './messageAnimation.ts';
import { PartitionLegend } from './Partitions.tsx';

const DOT_SIZE = 9;
const TOUCH_RADIUS = 16;

type Listed = Pick<Dot, 'row' | 'from' | 'to'>;

const routeText = ({ from, to }: Listed) => shortenNames.value(`${from} → ${to}`);
export const inspectMessage = (dot: Listed, anchor: Element): void =>
  void openInspector(anchor, `Message ${routeText(dot)}`, { row: dot.row });

/** Heartbeats are the subject of a step that names them. */
const isFaint = ({ group }: Pick<Dot, 'group'>) =>
  group === 'heartbeats' && visibleParts.value.messages === undefined;
const classOf = (dot: Pick<Dot, 'group' | 'isReply'>) =>
  `${dot.group}${dot.isReply ? ' reply' : ''}${isFaint(dot) ? ' faint' : ''}`;

const colourOf = ({ master, isLostWrite }: Dot) =>
  isLostWrite && !isQuizOpen.value ? 'lost' : colourClassOf(master);

/** A label stays in the gap between two rows. If another is in its way, the message remains a dot. */
function placeLabels(dots: readonly Dot[], { rows, gap, width }: DiagramLayout): Map<Dot, Box> {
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

interface LabelProps {
  readonly text: string;
  readonly box: Box;
  readonly look: string;
  onClick(event: Event): void;
}

export function Label({ text, box, look, ...handlers }: LabelProps): JSX.Element {
  return (
    <g class={`message labelled ${look}`} {...handlers}>
      <rect {...box} rx={4} />
      <text x={box.x + box.width / 2} y={box.y + 14} font-size={LABEL_FONT_SIZE}>
        {shortenNames.value(text)}
      </text>
    </g>
  );
}

interface DotsProps {
  readonly arrows: readonly Arrow[];
  readonly dots: ReadonlySignal<readonly Dot[]>;
}

export function Messages({
  dots,
  arrows,
  layout,
}: DotsProps & { readonly layout: DiagramLayout }): JSX.Element {
  const isDimmed = arrows.length > 0;
  const labels = placeLabels(isDimmed ? [] : dots.value, layout);
  const boxes = [...labels.values(), ...arrows.flatMap((arrow) => arrow.labels.map(({ box }) => box))];
  const isCovered = ({ x, y }: Dot) => boxes.some((box) => overlap(box, boxAround(x, y, DOT_SIZE, DOT_SIZE)));
  const plain = dots.value.filter((dot) => !labels.has(dot) && !isCovered(dot));
  // Replication has its own lines.
  const routed = isDimmed ? [] : dots.value.filter(({ group }) => group !== 'replication');
  const routesOf = (faint: boolean) =>
    [...new Set(routed.filter((dot) => isFaint(dot) === faint).map(({ path }) => path))].join('');
  const pointerProps = (dot: Dot) => ({
    // A moving dot would be gone before the click ends.
    onPointerDown: () => setPlaying(false),
    onClick: (event: Event) => inspectMessage(dot, event.currentTarget as Element),
  });
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing here takes the focus; the legend lists the same messages
    <g aria-hidden="true" opacity={isDimmed ? 0.2 : 1}>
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
        <Label
          key={`label ${dot.row}`}
          text={dot.text}
          box={box}
          look={`${classOf(dot)} ${colourOf(dot)}`}
          {...pointerProps(dot)}
        />
      ))}
    </g>
  );
}

function openMessageList(dots: readonly Dot[], arrows: readonly Arrow[], anchor: Element): void {
  setPlaying(false);
  const sorted = [
    ...arrows.map(({ message, labels }) => ({ ...message, text: labels.map(({ text }) => text).join('; ') })),
    ...MESSAGE_GROUPS.flatMap((group) =>
      dots.filter((dot) => dot.group === group).map((dot) => ({ ...dot, text: dot.text || group })),
    ),
  ];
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
          note={dot.text}
          onSelect={() => inspectMessage(dot, anchor)}
        />
      ))
    ),
  );
}

export function MessageLegend({ dots, arrows }: DotsProps): JSX.Element | null {
  const groups = MESSAGE_GROUPS.filter((group) => visibleParts.value.messages?.includes(group) ?? true);
  const canReplay = (lessonStepIndex.value > 0 || stepRounds.value.length > 0) && !prefersReducedMotion();
  if (groups.length + arrows.length === 0 && !canReplay) return null;
  const entries = [
    ...groups.map((group) => ({ group, isReply: false })),
    { group: groups[0]!, isReply: true },
  ];
  return (
    <ul class="message-legend" aria-label="Message legend">
      {canReplay && (
        <li>
          <button type="button" id="replay" onClick={replayStep}>
            <span aria-hidden="true">↻</span> Replay step
          </button>
        </li>
      )}
      <li>
        <button
          type="button"
          id="messages"
          aria-haspopup="dialog"
          onClick={(event) => openMessageList(dots.value, arrows, event.currentTarget)}
        >
          Messages <span aria-hidden="true">▾</span>
        </button>
      </li>
      {arrows.length === 0 &&
        groups.length > 0 &&
        entries.map((entry) => (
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

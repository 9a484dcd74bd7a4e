/** Explains the colours and hatching that occur in the timeline. */

import type { JSX } from 'preact';
import { lessonStep } from '../lessonProgress.ts';
import { SpanShape } from './LaneRow.tsx';
import type { Lane, LaneSpan } from './timelineLanes.ts';

const ENTRIES: readonly (readonly [Lane['kind'], LaneSpan['look'], string])[] = [
  ['master', 'good', 'master'],
  ['master', 'good partitioned', 'partitioned'],
  ['master', 'good hollow', 'takes no writes'],
  ['opinion', 'wedge', 'no valid reply'],
  ['opinion', 'bad hatched', 'SDOWN'],
  ['opinion', 'bad', 'ODOWN'],
  ['opinion', 'gone', 'Sentinel down'],
  ['writes', 'neutral', 'writes succeed'],
  ['writes', 'gap', 'downtime'],
  ['writes', 'lost', 'lost writes'],
];

/** The lane's label or the span's caption explains these, so a lesson's step leaves them out. */
const PLAIN_LOOKS: readonly LaneSpan['look'][] = ['good', 'neutral', 'gap'];

export function Legend({ lanes }: { readonly lanes: readonly Lane[] }): JSX.Element {
  const entries = ENTRIES.filter(([, look]) => lessonStep.value === undefined || !PLAIN_LOOKS.includes(look));
  const used = entries.filter(([kind, look]) =>
    lanes.some((lane) => lane.kind === kind && lane.spans.some((span) => span.look === look)),
  );
  return (
    <ul class="legend" aria-label="Timeline legend">
      {used.map(([, look, meaning]) => (
        <li key={meaning}>
          <svg width={18} height={10} aria-hidden="true">
            <SpanShape look={look} left={0} right={18} y={0} height={10} />
          </svg>
          {meaning}
        </li>
      ))}
    </ul>
  );
}

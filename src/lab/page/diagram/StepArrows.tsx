/** The messages of a lesson's step. Each arrow grows as its message travels, and then stays. */
import { clamp } from 'es-toolkit';
import type { JSX } from 'preact';
import { isStopped } from '../../stepMessages.ts';
import { playedLegs } from '../stepPlayer.ts';
import type { Arrow } from './arrowLayout.ts';
import { inspectMessage, Label } from './Messages.tsx';
import { partOf, pointOn, svgPathOf } from './routes.ts';

/** From 0 to 1 the request travels, and from 1 to 2 its reply. */
const progressOf = ({ round }: Arrow): number =>
  clamp((playedLegs.value ?? Number.POSITIVE_INFINITY) - 2 * round, 0, 2);

function Line({ arrow }: { readonly arrow: Arrow }): JSX.Element {
  const { route, message, labels, anchor } = arrow;
  const progress = progressOf(arrow);
  const drawn = partOf(route, Math.min(1, progress));
  const [[x0, y0], [x, y]] = [pointOn(drawn, 0.93), drawn.at(-1)!];
  const [cx, cy] = pointOn(route, Math.min(1, 2 - progress));
  const { box } = labels[0]!;
  const hasStopped = isStopped(message) && progress >= 1;
  return (
    <g class="arrow" data-state={message.state}>
      <path d={svgPathOf(drawn)} />
      <path class="leader" d={svgPathOf([anchor, [box.x + box.width / 2, box.y + box.height / 2]])} />
      <path
        class={hasStopped ? 'cross' : 'head'}
        d={hasStopped ? 'M-6-6 6 6M-6 6 6-6' : 'M2 0-8 5V-5z'}
        transform={`translate(${x} ${y}) rotate(${hasStopped ? 0 : (Math.atan2(y - y0, x - x0) * 180) / Math.PI})`}
      />
      {message.state === 'answered' && message.label.answer !== '' && progress > 1 && progress < 2 && (
        <circle cx={cx} cy={cy} r={6} />
      )}
    </g>
  );
}

export function StepArrows({ arrows }: { readonly arrows: readonly Arrow[] }): JSX.Element {
  const begun = arrows.filter((arrow) => progressOf(arrow) > 0);
  const labelled = begun.filter((arrow) => arrow === begun.find(({ labels }) => labels === arrow.labels));
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing here takes the focus; the legend lists the same messages
    <g class="arrows" aria-hidden="true">
      {begun.map((arrow, index) => (
        <Line key={index} arrow={arrow} />
      ))}
      {labelled.map((arrow) =>
        arrow.labels
          .slice(0, progressOf(arrow) > 1 ? 2 : 1)
          .map((label, line) => (
            <Label
              key={line}
              {...label}
              look={`failover${line > 0 ? ' reply' : ''}${line > 0 && isStopped(arrow.message) ? ' lost' : ''}`}
              onClick={(event) => inspectMessage(arrow.message, event.currentTarget as Element)}
            />
          )),
      )}
    </g>
  );
}

/** The start page's sketch of a failover. It is drawn, not simulated, so that the page needs no simulator. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { prefersReducedMotion } from './playback.ts';

const CAPTIONS = [
  'The master takes writes.',
  'The master crashes.',
  'The Sentinels elect a leader.',
  'The leader promotes a replica.',
];
const [HEALTHY, CRASHED, ELECTED, PROMOTED] = [0, 1, 2, 3];
const STAGE_MS = 2600;
/** The picture comes to rest after three failovers. */
const LAST_TICK = 3 * CAPTIONS.length - 1;
const COLUMNS = [60, 170, 280];
const SHAPES = { master: 'writable', down: 'dead', replica: '' };

export function FailoverPicture(): JSX.Element {
  const [tick, setTick] = useState(prefersReducedMotion() ? LAST_TICK : 0);
  useEffect(() => {
    if (tick === LAST_TICK) return;
    const timer = setTimeout(() => setTick(tick + 1), STAGE_MS);
    return () => clearTimeout(timer);
  }, [tick]);
  const stage = tick % CAPTIONS.length;
  const roles = [
    stage === HEALTHY ? 'master' : 'down',
    stage === PROMOTED ? 'master' : 'replica',
    'replica',
  ] as const;
  return (
    <figure class={stage === PROMOTED ? 'sketch master-1' : 'sketch'} data-moving={tick < LAST_TICK}>
      <svg
        viewBox="0 0 340 206"
        role="img"
        aria-label="A master crashes, and three Sentinels promote a replica"
      >
        {stage === HEALTHY && <path class="flow" d="M140 190H60V160M82 118H148M76 102Q170 64 264 102" />}
        {stage === ELECTED && <path class="flow vote" d="M80 42H146M260 42H194" />}
        {stage === PROMOTED && <path class="flow" d="M170 177V160M192 118H258" />}
        {roles.map((role, index) => (
          <g key={index} transform={`translate(${COLUMNS[index]} 0)`}>
            <text y={16}>{index === 1 && stage >= ELECTED ? 'leader' : 'Sentinel'}</text>
            <g transform="translate(0 42) rotate(-90)" fill="none" stroke-width={3.5}>
              <circle r={14} stroke="var(--frame)" />
              {(stage === CRASHED || stage === ELECTED) && <circle class="ring" r={14} pathLength={100} />}
              <circle r={5} fill="var(--good)" />
            </g>
            <g class={`symbol ${SHAPES[role]}`}>
              <circle cy={118} r={19} />
            </g>
            <text y={154}>{role}</text>
          </g>
        ))}
        <rect class="card" x={140} y={177} width={60} height={26} rx={13} />
        <text x={170} y={195}>
          client
        </text>
      </svg>
      <figcaption>{CAPTIONS[stage]}</figcaption>
    </figure>
  );
}

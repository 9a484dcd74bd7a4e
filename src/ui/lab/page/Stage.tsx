/** The cluster at the moment shown. */
import { signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import {
  clientSight,
  type Sight,
  sentinelSight,
  serverSight,
  shotAt,
  subjectAt,
  type Tone,
} from '../sights.ts';
import { now } from './clock.ts';
import { LARGE, type Layout, layoutOf, type Place, type Point, pathOf, USUAL, wayBetween } from './layout.ts';
import { Messages } from './Messages.tsx';
import { called } from './names.ts';
import { openNodeMenu } from './nodeMenu.tsx';
import { showing, shownRun } from './theatre.ts';
import { isLarge } from './theme.ts';

const pixels = signal<Point>([880, 390]);

export function Stage(): JSX.Element {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    const measure = () => {
      pixels.value = [box.current!.clientWidth, box.current!.clientHeight];
    };
    const observer = new ResizeObserver(measure);
    observer.observe(box.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  const layout = useComputed(() =>
    shownRun.value === null
      ? null
      : layoutOf(shownRun.value.scenario, pixels.value, isLarge.value ? LARGE : USUAL),
  );
  const picture = layout.value;
  return (
    <main class="stage" ref={box} aria-label="The cluster">
      {picture !== null && showing.value !== null && (
        <>
          <Messages layout={picture} />
          {/* biome-ignore lint/a11y/noSvgWithoutTitle: its title would follow the pointer everywhere */}
          <svg viewBox={`0 0 ${picture.width} ${picture.height}`}>
            <Links layout={picture} />
            <Fences layout={picture} />
            {[...picture.places.values()].map((place) => (
              <Node key={place.name} place={place} layout={picture} />
            ))}
          </svg>
        </>
      )}
    </main>
  );
}

const colour: Readonly<Record<Tone, string>> = {
  plain: 'var(--muted)',
  good: 'var(--muted)',
  bad: 'var(--bad)',
};

/** Who copies whom. */
function Links({ layout }: { readonly layout: Layout }): JSX.Element {
  const { servers } = showing.value!.film;
  const links = Object.entries(servers).flatMap(([name, track]) => {
    const { shot } = shotAt(track, now.value);
    const { master } = shot;
    if (master === null || servers[master] === undefined) return [];
    if (shot.life !== 'running' || shot.link !== 'up' || !shot.isFed) return [];
    return [pathOf(wayBetween(layout.places.get(master)!, layout.places.get(name)!, layout))];
  });
  return (
    <g class="links">
      {links.map((path) => (
        <path key={path} d={path} />
      ))}
    </g>
  );
}

/** Those that are off the network, by columns. */
function apart(layout: Layout): Map<number, Place[]> {
  const { film } = showing.value!;
  const columns = new Map<number, Place[]>();
  for (const place of layout.places.values()) {
    const track = film.servers[place.name] ?? film.clients[place.name] ?? firstOpinion(place.name);
    const shot =
      track === undefined ? null : shotAt<{ readonly isolation: number } | null>(track, now.value).shot;
    if (shot === null || shot.isolation === 0) continue;
    columns.set(place.x, [...(columns.get(place.x) ?? []), place]);
  }
  return columns;
}

const marginOf = ({ isTight }: Layout) => (isTight ? 12 : 16);
const widestOf = (places: readonly Place[], layout: Layout) =>
  Math.max(...places.map(({ reach }) => reach)) + marginOf(layout);

function Fences({ layout }: { readonly layout: Layout }): JSX.Element {
  const margin = marginOf(layout);
  return (
    <g class="fences">
      {[...apart(layout).values()].map((places) => {
        const widest = widestOf(places, layout);
        const top =
          Math.min(...places.map(({ y, reach, kind }) => y - (kind === 'client' ? 16 : reach))) - margin;
        const foot = layout.isTight ? 30 : 0;
        const bottom =
          Math.max(...places.map(({ y, reach, kind }) => y + (kind === 'client' ? 16 : reach))) +
          margin +
          foot;
        const { x } = places[0]!;
        return (
          <rect
            key={x}
            x={x - widest}
            y={top}
            width={2 * widest}
            height={bottom - top}
            rx={Math.min(30, widest)}
          />
        );
      })}
    </g>
  );
}

function firstOpinion(name: string) {
  return Object.values(showing.value!.film.sentinels[name] ?? {})[0]?.track;
}

interface NodeProps {
  readonly place: Place;
  readonly layout: Layout;
}

function Node({ place, layout }: NodeProps): JSX.Element {
  const { name, kind, x, y, reach } = place;
  const { film } = showing.value!;
  const subject = subjectAt(film, now.value);
  const shape =
    kind === 'sentinel' ? (
      <Eye place={place} layout={layout} master={subject} />
    ) : kind === 'server' ? (
      <Disc place={place} />
    ) : (
      <Box place={place} />
    );
  const seen =
    kind === 'sentinel'
      ? sentinelSight(film, name, subject, now.value)
      : kind === 'server'
        ? serverSight(film, name, now.value)
        : clientSight(film, name, now.value);
  const [head, detail, brief] = [seen.head, seen.detail, seen.brief].map(called.value) as [
    string,
    string,
    string,
  ];
  const sight = { ...seen, head, detail, brief };
  const open = (event: Event) => openNodeMenu(place, event.currentTarget as Element);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    open(event);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button cannot stand in a picture
    <g
      class="node"
      transform={`translate(${x} ${y})`}
      tabindex={0}
      role="button"
      aria-label={[...new Set([called.value(name), head, detail])].filter(Boolean).join(', ')}
      data-node={name}
      onClick={open}
      onKeyDown={onKeyDown}
    >
      <circle class="focus" r={kind === 'client' ? 0 : reach + 8} />
      {shape}
      <Words place={place} sight={sight} layout={layout} />
    </g>
  );
}

/** About as wide as a letter. */
const LETTER = 7.3;

/** A name that fits stands in the shape. */
export const fits = (name: string) => name.length <= 3;

function Words({ place, sight, layout }: NodeProps & { readonly sight: Sight }): JSX.Element {
  const { kind, reach } = place;
  const name = called.value(place.name);
  const { head, detail, brief, tone } = sight;
  const isNamed = kind === 'client' || (kind === 'server' && fits(name));
  if (layout.isTight) {
    const below = kind === 'client' ? 32 : reach + 18;
    // The eye looks at whom it names.
    const isFitting = (text: string) => text.length * layout.fontSize * 0.56 < layout.every - 6;
    // Of `redis-12` the number tells it from its neighbours.
    const shown = isFitting(name) || layout.every > 60 ? name : name.slice(name.lastIndexOf('-') + 1);
    return (
      <g class="words tight" text-anchor="middle" font-size={layout.fontSize}>
        {!isNamed && <text y={below}>{shown}</text>}
        <text class="second" y={below + (isNamed ? 0 : layout.fontSize + 3)} style={{ fill: colour[tone] }}>
          {isFitting(brief) ? brief : ''}
        </text>
      </g>
    );
  }
  const fenced = apart(layout).get(place.x);
  const isFenced = fenced?.includes(place) ?? false;
  const beside = isFenced ? widestOf(fenced!, layout) + 12 : reach + (kind === 'client' ? 14 : 18);
  // The last column has the rest of the picture.
  const next = place.x + layout.every + reach > layout.width ? layout.width : place.x + layout.every - reach;
  const room = next - place.x - beside;
  const fitting = (text: string, shorter: string) => (text.length * LETTER > room - 10 ? shorter : text);
  if (kind === 'client')
    return (
      <text class="words second" x={beside} y={5} style={{ fill: colour[tone] }}>
        {fitting(detail, brief)}
      </text>
    );
  const isServer = kind === 'server';
  const first = isServer && !isNamed ? name : head;
  const whole = [head, detail].filter(Boolean).join(head === 'dead' ? ' ' : ', ');
  const second = isServer && !isNamed ? fitting(whole, fitting(detail, brief)) : fitting(detail, brief);
  return (
    <g class="words">
      <text x={beside} y={-4} style={{ fill: head === 'dead' && isNamed ? 'var(--bad)' : '' }}>
        {fitting(first, name)}
      </text>
      <text class="second" x={beside} y={16} style={{ fill: colour[tone] }}>
        {second}
      </text>
    </g>
  );
}

function Disc({ place: { name, reach } }: { readonly place: Place }): JSX.Element {
  const { shape, tone } = serverSight(showing.value!.film, name, now.value);
  const hue = tone === 'bad' ? 'bad' : 'good';
  const isMaster = shape === 'takes writes' || shape === 'refuses';
  return (
    <>
      <circle
        r={reach}
        fill={shape === 'takes writes' ? `var(--${hue})` : 'var(--bg)'}
        stroke={shape === 'dead' ? 'var(--muted)' : isMaster ? `var(--${hue})` : 'var(--ink)'}
        stroke-width={isMaster ? 4 : 2}
        stroke-dasharray={shape === 'dead' ? '3 5' : 'none'}
      />
      {fits(name) && (
        <text
          class="name"
          y={6}
          style={{
            fill: shape === 'takes writes' ? `var(--on-${hue})` : shape === 'dead' ? 'var(--muted)' : '',
          }}
        >
          {name}
        </text>
      )}
    </>
  );
}

function Eye({ place, layout, master }: NodeProps & { readonly master: string }): JSX.Element {
  const { name, reach, x, y } = place;
  const { isUp, isLeading, silence, host } = sentinelSight(showing.value!.film, name, master, now.value);
  const seen = layout.places.get(host);
  const away = seen === undefined ? 1 : Math.hypot(seen.x - x, seen.y - y);
  const turn = seen === undefined ? 0 : (reach - (layout.isTight ? 11 : 13)) / away;
  return (
    <>
      <circle
        r={reach}
        fill="var(--bg)"
        stroke={isUp ? 'var(--line)' : 'var(--muted)'}
        stroke-width={isUp ? 5 : 2}
        stroke-dasharray={isUp ? 'none' : '3 5'}
      />
      {isLeading && <circle r={reach + 7} fill="none" stroke="var(--ink)" stroke-width={2} />}
      {silence > 0 && (
        <circle
          r={reach}
          fill="none"
          stroke="var(--bad)"
          stroke-width={5}
          transform="rotate(-90)"
          pathLength={100}
          stroke-dasharray={silence >= 1 ? 'none' : `${silence * 100} 100`}
        />
      )}
      {isUp && (
        <circle
          r={layout.isTight ? 6 : 7}
          fill="var(--ink)"
          cx={seen === undefined ? 0 : (seen.x - x) * turn}
          cy={seen === undefined ? 0 : (seen.y - y) * turn}
        />
      )}
    </>
  );
}

function Box({ place: { name, reach } }: { readonly place: Place }): JSX.Element {
  const { tone } = clientSight(showing.value!.film, name, now.value);
  return (
    <>
      <rect
        x={-reach}
        y={-15}
        width={2 * reach}
        height={30}
        rx={6}
        fill="var(--bg)"
        stroke={tone === 'bad' ? 'var(--bad)' : 'var(--ink)'}
        stroke-width={2}
      />
      <text class="name" y={5}>
        {name}
      </text>
    </>
  );
}

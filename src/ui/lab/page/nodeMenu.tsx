/** What can be asked of a node, and done to it, at the moment shown. */
import type { ComponentChildren, JSX } from 'preact';
import type { Action } from '../../../domain/scenario/scenario.ts';
import { moment, setting } from '../../../util/text/numbers.ts';
import type { Sentence } from '../beats.ts';
import { canBeWithout } from '../changes.ts';
import { shotAt } from '../sights.ts';
import { beats, now, seek } from './clock.ts';
import type { Place } from './layout.ts';
import { called } from './names.ts';
import { Item, open } from './Popover.tsx';
import { change, prepared, showing } from './theatre.ts';

interface Deed {
  readonly label: string;
  readonly note: string;
  readonly verb: Action;
  /** What is done to it a while later. */
  readonly afterwards?: Action;
}

const AWHILE_US = 20_000_000;
const RESTART_US = 1_000_000;

function deeds({ name, kind }: Place): Deed[] {
  const target = [name];
  const { film } = showing.value!;
  const server = film.servers[name] === undefined ? undefined : shotAt(film.servers[name], now.value).shot;
  const opinion = Object.values(film.sentinels[name] ?? {})[0];
  const isDead =
    server?.life === 'down' || (opinion !== undefined && shotAt(opinion.track, now.value).shot === null);
  const cut: Deed = {
    label: 'Cut it off',
    note: 'for 20 s',
    verb: { do: 'isolate', target, forUs: AWHILE_US },
  };
  if (kind === 'client') return [cut];
  if (isDead) return [{ label: 'Start it', note: '', verb: { do: 'start', target } }];
  return [
    { label: 'Kill it', note: 'SIGKILL', verb: { do: 'kill', target } },
    { label: 'Shut it down', note: 'SIGTERM', verb: { do: 'stop', target } },
    {
      label: 'Restart it',
      note: 'back in 1 s',
      verb: { do: 'kill', target },
      afterwards: { do: 'start', target },
    },
    { label: 'Freeze it', note: 'for 20 s', verb: { do: 'pause', target, forUs: AWHILE_US } },
    cut,
  ];
}

/** The others that it may talk to. */
function peersOf({ name, kind }: Place): string[] {
  if (kind === 'client') return [];
  const { deployment } = prepared.value!.scenario;
  return [...deployment.redis, ...deployment.sentinels]
    .map((node) => node.name)
    .filter((peer) => peer !== name);
}

const LATENCIES_MS = [10, 100, 500, 2000];

/** What can be done to one link. */
function linkDeeds({ name }: Place, peer: string): Deed[] {
  const between = [[name], [peer]] as const;
  return [
    { label: 'Cut it', note: 'for 20 s', verb: { do: 'cut', groups: between, forUs: AWHILE_US } },
    ...LATENCIES_MS.map(
      (ms): Deed => ({
        label: `Slow it down to ${setting(ms)}`,
        note: 'each way',
        verb: { do: 'network', between, conditions: { latencyUs: ms * 1000 }, forUs: null },
      }),
    ),
  ];
}

function commandsFor({ name, kind }: Place): Deed[] {
  const send = (words: readonly string[]): Deed => ({
    label: words.join(' '),
    note: '',
    verb: { do: 'command', target: [name], words },
  });
  const masters = prepared.value!.scenario.deployment.sentinels[0]?.config.masters ?? [];
  if (kind === 'sentinel')
    return masters.flatMap((master) => [
      send(['SENTINEL', 'FAILOVER', master.name]),
      send(['SENTINEL', 'RESET', master.name]),
    ]);
  return kind === 'server' ? [send(['DEBUG', 'SLEEP', '8'])] : [];
}

/** The last thing that `explain` says of it by now. */
function reasonFor(name: string): { readonly t: number; readonly sentence: Sentence } | null {
  for (const { t, sentences } of beats.value.toReversed()) {
    if (t > now.value + 0.02) continue;
    const own =
      sentences.find(({ node }) => node === name) ??
      sentences.find(({ text }) => new RegExp(`(?<![\\w-])${called.value(name)}(?![\\w-])`).test(text));
    if (own !== undefined) return { t, sentence: own };
  }
  return null;
}

export function openNodeMenu(place: Place, beside: Element): void {
  const atUs = Math.round(now.value * 1000) + 1;
  const enact = async ({ verb, afterwards }: Deed) => {
    const later = afterwards === undefined ? [] : [{ atUs: atUs + RESTART_US, verb: afterwards }];
    if (await change({ kind: 'entries', entries: [{ atUs, verb }, ...later] })) seek(atUs / 1000);
  };
  const list = (all: readonly Deed[]) =>
    all.map((deed) => (
      <Item key={deed.label} label={deed.label} note={deed.note} pick={() => void enact(deed)} />
    ));
  const from = `from ${moment(now.value)} on`;
  const more = (label: string, title: string, content: () => ComponentChildren) => (
    <button type="button" key={label} onClick={() => open(beside, `${title}, ${from}`, content)}>
      {label}
    </button>
  );
  const peers = peersOf(place);
  const links = () =>
    peers.map((peer) =>
      more(`To ${called.value(peer)} …`, `${place.name} to ${peer}`, () => list(linkDeeds(place, peer))),
    );
  const commands = commandsFor(place);
  open(beside, `${place.name}, ${from}`, () => (
    <>
      <Reason name={place.name} />
      {list(deeds(place))}
      {peers.length > 0 && more('Cut or slow one link …', place.name, links)}
      {commands.length > 0 && more('Send a command …', place.name, () => list(commands))}
      {canBeWithout(prepared.value!.scenario, place.name) && (
        <Item
          label="Take it away"
          note="as if it had never been there"
          pick={() => void change({ kind: 'without', node: place.name })}
        />
      )}
    </>
  ));
}

function Reason({ name }: { readonly name: string }): JSX.Element | null {
  const reason = reasonFor(name);
  if (reason === null) return null;
  const { t, sentence } = reason;
  return (
    <p class="why" id="why">
      <span class="muted">{moment(t)} </span>
      {sentence.text}
      {sentence.because !== '' && <span class="muted">: {sentence.because}</span>}
      {sentence.rule !== null && <span class="rule"> {sentence.rule}</span>}
    </p>
  );
}

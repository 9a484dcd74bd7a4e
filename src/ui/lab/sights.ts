/** What is to be seen of each node at an instant: the words beside it, and what its shape says. */
import type { Trace, Track } from '../../analysis/trace/film.ts';
import type { ClientShot, SentinelShot, ServerShot } from '../../analysis/trace/shots.ts';
import { list, roughly } from '../../util/text/numbers.ts';
import { wordsAfterName } from './plainWords.ts';

export type Tone = 'plain' | 'good' | 'bad';

export interface Sight {
  readonly head: string;
  readonly detail: string;
  /** For a narrow picture: one of the two, or less. */
  readonly brief: string;
  readonly tone: Tone;
}

export interface ServerSight extends Sight {
  readonly shape: 'dead' | 'replica' | 'takes writes' | 'refuses';
}

export interface SentinelSight extends Sight {
  readonly isUp: boolean;
  /** The node that it looks at. */
  readonly host: string;
  readonly isLeading: boolean;
  /** 0 to 1: how much of down-after has gone by without an answer. */
  readonly silence: number;
}

export function shotAt<Shot>(track: Track<Shot>, t: number): { readonly t: number; readonly shot: Shot } {
  let low = 0;
  let high = track.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (track[middle]!.t <= t) low = middle;
    else high = middle - 1;
  }
  return track[low]!;
}

/** Of several masters the one that Sentinels last changed their minds about. */
export function subjectAt({ sentinels }: Trace, t: number): string {
  let subject = '';
  let latest = Number.NEGATIVE_INFINITY;
  for (const opinions of Object.values(sentinels)) {
    for (const [master, { track }] of Object.entries(opinions)) {
      const since = track.length < 2 ? Number.NEGATIVE_INFINITY : shotAt(track, t).t;
      if (subject !== '' && since <= latest) continue;
      subject = master;
      latest = since;
    }
  }
  return subject;
}

/** Writes that this server acknowledges now, and that will be gone. */
function loses(film: Trace, server: string, t: number): boolean {
  return film.document.clients.some(({ name, lost }) => {
    if (lost === null || lost.first === null || t < lost.first || t > lost.last!) return false;
    return shotAt(film.clients[name]!, t).shot.server === server;
  });
}

export function serverSight(film: Trace, name: string, t: number): ServerSight {
  const { shot } = shotAt(film.servers[name]!, t);
  const { life, role, master } = shot;
  if (life === 'down')
    return {
      shape: 'dead',
      head: 'dead',
      detail: deadWords(film.servers[name]!, t),
      brief: 'dead',
      tone: 'bad',
    };
  if (life === 'booting')
    return { shape: 'dead', head: 'starts', detail: '', brief: 'starts', tone: 'plain' };
  const frozen = life === 'stopped' ? 'hangs' : '';
  if (role === 'master') return masterSight(film, name, t, shot, frozen);
  const detail = frozen || copyingWords(shot);
  return {
    shape: 'replica',
    head: 'replica',
    detail,
    brief: shot.link === 'up' ? 'replica' : `no ${master === null ? 'master' : 'link'}`,
    tone: frozen === '' ? 'plain' : 'bad',
  };
}

/** Empty: it has been since before the film begins. */
function deadWords(track: Track<ServerShot>, t: number): string {
  const alive = track.findLastIndex((each) => each.t <= t && each.shot.life !== 'down');
  return alive < 0 ? '' : `since ${roughly(track[alive + 1]!.t)}`;
}

function copyingWords({ master, link, isFed }: ServerShot): string {
  if (master === null) return '';
  if (link !== 'up') return `no link to ${master}`;
  return isFed ? `copies ${master}` : `waits for ${master}`;
}

const REFUSALS: Readonly<Record<NonNullable<ServerShot['refuses']>, string>> = {
  NOREPLICAS: 'refuses writes: no replica',
  LOADING: 'loads its data',
  MISCONF: 'refuses writes: its disk',
  OOM: 'refuses writes: maxmemory',
  READONLY: 'refuses writes',
};

function masterSight(film: Trace, name: string, t: number, shot: ServerShot, frozen: string): ServerSight {
  if (frozen !== '') return { shape: 'refuses', head: 'master', detail: frozen, brief: frozen, tone: 'bad' };
  if (shot.refuses !== null)
    return {
      shape: 'refuses',
      head: 'master',
      detail: REFUSALS[shot.refuses],
      brief: 'refuses',
      tone: 'good',
    };
  if (loses(film, name, t))
    return {
      shape: 'takes writes',
      head: 'master',
      detail: 'its writes get lost',
      brief: 'loses writes',
      tone: 'bad',
    };
  const isUsed = Object.values(film.clients).some((track) => {
    const { server, isolation, everyMs, failure } = shotAt(track, t).shot;
    return server === name && isolation === shot.isolation && everyMs !== null && failure === null;
  });
  const detail = isUsed ? 'takes writes' : 'ready to take writes';
  const tone = shot.isolation === 0 ? 'good' : 'bad';
  return { shape: 'takes writes', head: 'master', detail, brief: 'master', tone };
}

/** Shorter silences are the rhythm of PING. */
const NOTED_MS = 900;

export function silentFor({ sentinels }: Trace, name: string, master: string, t: number): number {
  const silences = sentinels[name]?.[master]?.silences ?? [];
  const span = silences.find(([from, to]) => from <= t && t < to);
  return span === undefined ? 0 : t - span[0];
}

export function sentinelSight(film: Trace, name: string, master: string, t: number): SentinelSight {
  const track = film.sentinels[name]?.[master]?.track;
  const shot = track === undefined || track.length === 0 ? null : shotAt(track, t).shot;
  if (shot === null)
    return {
      isUp: false,
      host: '',
      isLeading: false,
      silence: 0,
      head: name,
      detail: 'dead',
      brief: 'dead',
      tone: 'bad',
    };
  const silentMs = silentFor(film, name, master, t);
  const isLeading = shot.state !== 'none' && shot.state !== 'wait_start';
  const words = opinionWords(shot, silentMs);
  return {
    isUp: true,
    host: shot.host,
    isLeading,
    silence: shot.sdown ? 1 : Math.min(1, silentMs < 150 ? 0 : silentMs / shot.downAfterMs),
    head: isLeading ? `${name} leads the failover` : name,
    ...words,
  };
}

const LEADING: Readonly<Partial<Record<SentinelShot['state'], readonly [string, string]>>> = {
  wait_start: ['asks for votes', 'wants votes'],
  select_slave: ['looks for a replica', 'leads'],
  send_slaveof_noone: ['promotes a replica', 'leads'],
  wait_promotion: ['waits for its INFO', 'leads'],
};

function opinionWords(shot: SentinelShot, silentMs: number): Pick<Sight, 'detail' | 'brief' | 'tone'> {
  const { host, life, tilt, state, vote, sdown, odown, agree, known, hearsErrors } = shot;
  const says = (detail: string, brief: string, tone: Tone = 'plain') => ({ detail, brief, tone });
  if (life === 'stopped') return says('hangs', 'hangs', 'bad');
  if (tilt) return says('TILT: only watches', 'TILT', 'bad');
  const leading = LEADING[state];
  if (leading !== undefined) return says(leading[0], leading[1]);
  if (state !== 'none') return says(`names ${host}`, 'leads');
  if (sdown && vote !== null)
    return says(`voted for ${vote.candidate}, epoch ${vote.epoch}`, `votes ${vote.candidate}`);
  if (odown) return says(`ODOWN: ${agree} of ${known} agree`, 'ODOWN', 'bad');
  if (sdown) return says(`SDOWN: holds ${host} for down`, 'SDOWN', 'bad');
  if (silentMs > NOTED_MS && hearsErrors)
    return says(`only errors from ${host} for ${roughly(silentMs)}`, `errors ${roughly(silentMs)}`);
  if (silentMs > NOTED_MS)
    return says(`nothing from ${host} for ${roughly(silentMs)}`, `silent ${roughly(silentMs)}`);
  return says(`names ${host}`, `names ${host}`);
}

/** What a client's last attempts came to. */
export function clientSight(film: Trace, name: string, t: number): Sight {
  const { server, everyMs, failure } = shotAt<ClientShot>(film.clients[name]!, t).shot;
  const gaps = film.document.clients.find((each) => each.name === name)?.gaps ?? [];
  const says = (detail: string, brief: string, tone: Tone) => ({ head: name, detail, brief, tone });
  // A write that is not due yet is not missing.
  const isMissed = everyMs !== null && gaps.some(([from, to]) => from + everyMs <= t && t < to);
  if (everyMs === null ? failure === null : !isMissed) {
    if (server === null) return says('', '', 'plain');
    return says(`${everyMs === null ? 'talks' : 'writes'} to ${server}`, `to ${server}`, 'plain');
  }
  if (failure === null) return says('no write gets through', 'no write', 'bad');
  if (failure === 'NOMASTER') return says('finds no master: every write fails', 'finds no master', 'bad');
  return says(failure === 'TIMEOUT' ? 'gets no answer' : `is refused: ${failure}`, failure, 'bad');
}

const isWell = ({ life, role, link, isFed, refuses, isolation }: ServerShot) =>
  life === 'running' && isolation === 0 && (role === 'master' ? refuses === null : link === 'up' && isFed);

/** Servers that do not do their work, and Sentinels that hear nothing, each with what is to be seen of it, as a sentence. */
export function unwellAt(film: Trace, t: number): string[] {
  const servers = Object.entries(film.servers).flatMap(([name, track]) => {
    if (isWell(shotAt(track, t).shot)) return [];
    const { head, detail } = serverSight(film, name, t);
    const words = head === 'dead' ? [head, detail].filter(Boolean).join(', ') : detail || head;
    return [[name, wordsAfterName(words)] as const];
  });
  const sentinels = Object.entries(film.sentinels).flatMap(([name, opinions]) =>
    Object.keys(opinions).flatMap((master) => {
      const { isUp, silence, tone, detail } = sentinelSight(film, name, master, t);
      return isUp && silence === 0 && tone !== 'bad' ? [] : [[name, wordsAfterName(detail)] as const];
    }),
  );
  const all = [...servers, ...sentinels];
  const dead = [...new Set(all.flatMap(([name, words]) => (words === 'is dead' ? [name] : [])))];
  const said = all.map(([name, words]) =>
    words === 'is dead' && dead.length > 1 ? `${list(dead)} are dead` : `${name} ${words}`,
  );
  return [...new Set(said)];
}

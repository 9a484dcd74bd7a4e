/** INFO of a Sentinel (S-CMD-INFO). */
import { entriesOf } from '../../connectionTable.ts';
import {
  CPU_SECTION,
  clientsSection,
  infoText,
  NO_COUNTS,
  serverSection,
  statsSection,
} from '../../infoSections.ts';
import type { Host } from '../../process.ts';
import { announced } from '../address.ts';
import { wallNow } from '../clock.ts';
import { O_DOWN, S_DOWN } from '../flags.ts';
import type { Instance, SentinelState } from '../state.ts';
import { currentHz } from '../ticks.ts';

type InfoSectionWriter = (state: SentinelState, host: Host) => string;

function uptimeSec({ bootedAtUs }: SentinelState, { nowUs }: Host): number {
  return Math.floor((nowUs - bootedAtUs) / 1_000_000);
}

function server(state: SentinelState, host: Host): string {
  return serverSection({
    traits: state.traits,
    mode: 'sentinel',
    runId: state.processRunId,
    port: state.port,
    wallUs: host.wallUs,
    uptimeSec: uptimeSec(state, host),
    hz: currentHz(state.ticks),
    configuredHz: 10,
    configFile: '/usr/local/etc/redis/sentinel.conf',
  });
}

function stats(state: SentinelState, host: Host): string {
  return statsSection({
    ...NO_COUNTS,
    connections: Math.max(...entriesOf(state.clients).map(({ connection }) => connection)),
    commands: state.commands,
    uptimeSec: uptimeSec(state, host),
  });
}

function statusText(master: Instance): string {
  if ((master.flags & O_DOWN) !== 0) return 'odown';
  return (master.flags & S_DOWN) !== 0 ? 'sdown' : 'ok';
}

function masterLine(state: SentinelState, master: Instance, index: number): string {
  const address = `${announced(state, master.address)}:${master.address.port}`;
  const counts = `slaves=${master.replicaIds.length},sentinels=${master.sentinelIds.length + 1}`;
  return `master${index}:name=${master.name},status=${statusText(master)},address=${address},${counts}`;
}

function sentinel(state: SentinelState, host: Host): string {
  const tiltSeconds = state.tilt ? Math.floor((wallNow(host) - state.tiltStartUs) / 1_000_000) : -1;
  return [
    `sentinel_masters:${state.masterIds.length}`,
    `sentinel_tilt:${state.tilt ? 1 : 0}`,
    `sentinel_tilt_since_seconds:${tiltSeconds}`,
    'sentinel_running_scripts:0',
    'sentinel_scripts_queue_length:0',
    `sentinel_simulate_failure_flags:${state.simFailureFlags}`,
    ...state.masterIds.map((id, index) => masterLine(state, state.instances[id]!, index)),
  ].join('\n');
}

/** In Redis's order. */
const SECTIONS: readonly (readonly [title: string, section: InfoSectionWriter])[] = [
  ['Server', server],
  ['Clients', ({ clients }) => clientsSection(clients.size, 10_000, 0)],
  ['Stats', stats],
  ['CPU', () => CPU_SECTION],
  ['Sentinel', sentinel],
];
const ALL_WORDS = ['default', 'all', 'everything'];

/** The whole text, or the sections named; unsupported names are ignored. */
export function sentinelInfo(state: SentinelState, host: Host, wanted: readonly string[]): string {
  const names = wanted.map((name) => name.toLowerCase());
  const all = names.length === 0 || names.some((name) => ALL_WORDS.includes(name));
  const shown = SECTIONS.filter(([title]) => all || names.includes(title.toLowerCase()));
  return infoText(shown.map(([title, section]) => [title, section(state, host)]));
}

/** What the logs show around an incident, and what they leave open about its master. */
import { parseInstance } from '../../../../domain/runResult/eventPayloads.ts';
import type { Step } from '../../../../explain/explanation.ts';
import { formatList } from '../../../../util/text/format.ts';
import { eventsOfIncident, type LogIncident } from './episodes.ts';
import { eventSteps } from './eventSteps.ts';
import { eventsOf, type LogView, redisCliFor, writerOf } from './logView.ts';

/** With the default down-after-milliseconds, a fault comes 30 s before its +sdown. */
const CONTEXT_MS = 40_000;
const SERVER_EVENTS = new Set(['shutdown-requested', 'ready', 'role-changed', 'full-resync-done']);
const SENTINEL_EVENTS = /^(?:[+-]sdown|[+-]tilt|\+reboot|\+convert-to-slave|shutdown-requested)$/;
const MAX_NAMES = 3;

/** The steps of an incident, with those of its servers and of the other nodes that its Sentinels monitor. */
export function incidentSteps(view: LogView, incident: LogIncident): Step[] {
  const { master, host, to, startT, endT, episodes } = incident;
  const around = (node: string) => eventsOf(view, node, startT - CONTEXT_MS, endT + CONTEXT_MS);
  const servers = [...new Set([host, to ?? host])]
    .flatMap(around)
    .filter(({ event, t }) => SERVER_EVENTS.has(event) && (t >= startT || event !== 'full-resync-done'));
  const others = [...new Set(episodes.map(({ node }) => node))]
    .flatMap(around)
    .filter(({ event, message, t }) => {
      const instance = parseInstance(message);
      if (!SENTINEL_EVENTS.test(event) || (instance.type === 'master' && event !== '+reboot')) return false;
      return (instance.type === '' || instance.master === master) && (t <= endT || instance.host === host);
    });
  const events = new Set([...eventsOfIncident(incident), ...servers, ...others]);
  return eventSteps(
    view,
    [...events].sort((a, b) => a.t - b.t),
  );
}

/** `a`, `a and b`, or `a, b, c and others`. */
export function writersOf(view: LogView, nodes: readonly string[]): string {
  const names = [...new Set(nodes)].map((node) => writerOf(view, node));
  return formatList(names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES), 'others'] : names);
}

/** How to find out why a node gives Sentinel no valid reply. */
export function pingAdvice(view: LogView, node: string): string {
  const isSentinel = view.logs.nodes.some(({ name, kind }) => name === node && kind === 'sentinel');
  return `Run ${redisCliFor(view, node)} PING on the Sentinel's host: NOAUTH means that sentinel ${isSentinel ? 'sentinel-pass' : 'auth-pass'} must hold the password, DENIED is protected mode, and no answer is a wrong address, bind, TLS or a firewall`;
}

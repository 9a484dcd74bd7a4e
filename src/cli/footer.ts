/** The rows that end every report: the placement, what was assumed, and what to run next. */

import type { Range } from '../../models/random.ts';
import { SETTINGS } from '../domain/deployment/changes/settingTable.ts';
import type { TimingDependence } from '../domain/deployment/changes/timingCorners.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import {
  formatVersion,
  type ServerVersion,
  SIMULATED_VERSION,
} from '../domain/deployment/versions/serverVersion.ts';
import { isFloating, isNewerThanKnown, newestKnownOf } from '../domain/deployment/versions/versions.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import type { AssumedClient, Assumptions } from '../experiment/assumptions.ts';
import { formatBytes, formatExactMs, formatList, formatNumber, pluralize } from '../util/text/format.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../util/text/wrap.ts';
import { acceptRow } from './acceptRow.ts';
import { withoutTypedOptions } from './typedOptions.ts';

/** The column at which the text of a labelled row begins. */
export const LABEL_WIDTH = 9;

const runsAsNewest = (server: ServerVersion): boolean => isNewerThanKnown(server) || isFloating(server);

/** The version that ran, with the one that was asked for if that is another. */
export function serverLabel(server: ServerVersion): string {
  if (!runsAsNewest(server)) return formatVersion(server);
  const relation = isNewerThanKnown(server) ? 'nearest to' : 'guessed for';
  return `${formatVersion(newestKnownOf(server))} (${relation} ${server.version.join('.') || 'latest'})`;
}

/** For a command without a footer: the versions that run in the place of others, after " as ". Empty if there are none. */
export function substitutesText({ redis, sentinels }: Deployment): string {
  const labels = [...redis, ...sentinels].flatMap(({ server }) =>
    server && runsAsNewest(server) ? serverLabel(server) : [],
  );
  return labels.length === 0 ? '' : ` as ${formatList([...new Set(labels)])}`;
}

function serverText({ servers, guesses = [] }: Assumptions): string {
  const stated = servers.filter((server) => !server.isGuess).map(serverLabel);
  const guessed = guesses.flatMap(({ subject, chosen }) => (subject === 'version' ? chosen : []));
  const names = [
    ...stated.filter((name) => !guessed.includes(name)),
    ...guessed.map((name) => `${name} (${stated.includes(name) ? 'partly guessed' : 'guessed'})`),
  ];
  return names.length === 0 ? formatVersion(SIMULATED_VERSION) : formatList([...new Set(names)]);
}

function rateText(writesPerSecond: number): string {
  return `${writesPerSecond < 10 ? Number(writesPerSecond.toPrecision(2)) : formatNumber(Math.round(writesPerSecond))} writes/s`;
}

function clientText(
  { library, hasOptions, timeoutMs, writesPerSecond, waitReplicas }: AssumedClient,
  isBrief: boolean,
): string {
  const timeout = timeoutMs === null ? 'no timeout' : `${formatExactMs(timeoutMs)} timeout`;
  const kind =
    library === null
      ? `generic client${isBrief ? '' : `, ${timeout}`}${waitReplicas ? `, WAIT ${waitReplicas}` : ''}`
      : `${library}, ${hasOptions ? 'your' : 'default'} options${waitReplicas ? ', no WAIT (only the generic client sends it)' : ''}`;
  return writesPerSecond === null ? kind : `${kind}, ${rateText(writesPerSecond)}`;
}

const MAX_LISTED_CLIENTS = 3;

function clientItems(clients: readonly AssumedClient[], isBrief: boolean): string[] {
  const kindOf = (client: AssumedClient): string => clientText({ ...client, writesPerSecond: null }, isBrief);
  const kindsWithRate = clients.filter(({ writesPerSecond }) => writesPerSecond !== null).map(kindOf);
  // A client without a write rate adds nothing to one of its kind that has a rate.
  const shown = clients.filter(
    (each) => each.writesPerSecond !== null || !kindsWithRate.includes(kindOf(each)),
  );
  const texts = [...new Set(shown.map((each) => clientText(each, isBrief)))];
  if (texts.length <= MAX_LISTED_CLIENTS) return texts;
  return [`${texts.length} kinds of client`, ...new Set(clients.flatMap(({ library }) => library ?? []))];
}

/** The applications whose library is known, but not its options. Empty if the user has chosen the clients. */
export function unreadOptionItems({ deployment, clients }: Scenario): string[] {
  if (clients.some(({ library }) => library !== undefined)) return [];
  const { libraries = [], pinned = [] } = deployment;
  const names = libraries.flatMap(({ service, library, options }) =>
    options !== undefined || pinned.some((each) => each.service === service)
      ? []
      : `${library} in ${service}`,
  );
  return names.length === 0 ? [] : [`${formatList(names)}, with default options (yours were not read)`];
}

function passwordItems(clients: readonly AssumedClient[]): string[] {
  const kinds = clients.flatMap(({ assumedPasswords = [] }) => assumedPasswords);
  if (kinds.length === 0) return [];
  const what = !kinds.includes('server')
    ? 'Sentinel password'
    : kinds.includes('sentinel')
      ? 'passwords'
      : 'password';
  return [`clients have the deployment's ${what}`];
}

function rangesText(ranges: readonly Range[]): string {
  const texts = ranges.map(({ min, max }) =>
    min === max ? `${min / 1000} s` : `${min / 1000} to ${max / 1000} s`,
  );
  return [...new Set(texts)].join(' or ');
}

/** Unless brief, each begins with the name by which `--change` and `--vary` set it. */
function podTimingItems({ podTimings }: Assumptions, isBrief: boolean): string[] {
  if (podTimings === undefined) return [];
  const startText = rangesText(podTimings.map(({ podStartMs }) => podStartMs));
  if (isBrief) return [`pods start in ${startText}`];
  const oldAddresses = podTimings.flatMap(({ oldAddress = 'either' }) =>
    oldAddress === 'either' ? ['silent', 'unreachable'] : [oldAddress],
  );
  return [
    `pod-start ${startText}`,
    `dns-cache ${rangesText(podTimings.map(({ dnsCacheMs }) => dnsCacheMs))}`,
    `old-address ${[...new Set(oldAddresses)].join(' or ')}`,
  ];
}

/** From this size on, a snapshot takes long enough for its speeds to matter. */
const LARGE_DATA_BYTES = 10_000_000;

const NO_WORKLOAD = 'no initial data or other load';
const NO_WORKLOAD_WITH_HINT = `${NO_WORKLOAD} (try --change data=${SETTINGS.data!.example} --change load=${SETTINGS.load!.example})`;

/** `ifNone` is the item for a cluster without data and load. */
function workloadItems({ workload }: Assumptions, isBrief: boolean, ifNone: string): string[] {
  if (workload === undefined) return [];
  const { dataBytes, loadBytesPerSecond: load } = workload;
  if (dataBytes === 0 && load === 0) return [ifNone];
  const { compressionRatio } = workload;
  const compression = compressionRatio === 1 ? 'uncompressed' : `compressed ${compressionRatio}:1`;
  const speeds = [
    `RDB files are ${compression}, saved at ${formatBytes(workload.savingBytesPerSecond)}/s and loaded at ${formatBytes(workload.loadingBytesPerSecond)}/s`,
  ];
  const isLarge = dataBytes >= LARGE_DATA_BYTES;
  return [
    dataBytes === 0 ? 'no initial data' : `data ${formatBytes(dataBytes)}`,
    load === 0 ? 'no other load' : `load ${formatBytes(load)}/s`,
    ...(isLarge || load > 0 ? [`bandwidth ${formatBytes(workload.bandwidthBytesPerSecond)}/s`] : []),
    ...(isLarge && !isBrief ? speeds : []),
  ];
}

export function hostNoun({ podTimings }: Assumptions): string {
  return podTimings === undefined ? 'host' : 'Kubernetes node';
}

const MAX_PLACEMENT_LINES = 3;

/** One item for each site, or else for each host. `+` joins the nodes of a host. */
function placementItems({ placement }: Assumptions): string[] {
  if (placement === undefined) return [];
  const { hosts, siteLatencyMs } = placement;
  const groups = new Map<string, string[]>();
  for (const { name, site, nodes } of hosts)
    groups.set(site ?? name, [...(groups.get(site ?? name) ?? []), nodes.join(' + ')]);
  return [
    ...[...groups].map(([name, members]) => `${name}: ${members.join(', ')}`),
    ...(siteLatencyMs === null ? [] : [`site-latency ${formatExactMs(siteLatencyMs)}`]),
  ];
}

const dnsItems = ({ needsDns }: Assumptions): string[] => (needsDns ? ['a working DNS'] : []);

function zoneItems({ zones }: Assumptions): string[] {
  if (zones === undefined) return [];
  const count = `${pluralize(zones.count, 'zone')} (${zones.isAssumed ? 'assumed' : 'as given'})`;
  return zones.isPreferred ? [count, 'pods spread as they prefer'] : [count];
}

function placementRow(assumptions: Assumptions): string[] {
  const hasSites = assumptions.placement?.hosts.some(({ site }) => site !== null);
  const siteLabel = assumptions.zones ? 'Zones' : 'Sites';
  return cappedRow(hasSites ? siteLabel : 'Hosts', placementItems(assumptions), MAX_PLACEMENT_LINES, 'more');
}

/** The assumptions and the placement as short phrases, for Markdown and HTML reports. */
export function assumptionItems(assumptions: Assumptions, { hasCommandLine = true } = {}): string[] {
  return [...setupItems(assumptions, false, hasCommandLine), ...placementItems(assumptions)];
}

function setupItems(assumptions: Assumptions, isBrief = false, hasHint = !isBrief): string[] {
  const { clients, hosts, guesses = [] } = assumptions;
  return [
    serverText(assumptions),
    ...clientItems(clients, isBrief),
    ...passwordItems(clients),
    ...(hosts === null
      ? []
      : [
          pluralize(hosts.count, hostNoun(assumptions)) +
            (hosts.isAssumed ? (isBrief ? '' : ' (assumed)') : ' (as given)'),
        ]),
    ...guesses.flatMap(({ subject, chosen }) => (subject === 'release' ? `${chosen} (guessed)` : [])),
    ...zoneItems(assumptions),
    ...dnsItems(assumptions),
    ...(assumptions.usesTls ? ['valid certificates (not checked)'] : []),
    ...workloadItems(assumptions, isBrief, hasHint ? NO_WORKLOAD_WITH_HINT : NO_WORKLOAD),
    ...podTimingItems(assumptions, isBrief),
  ];
}

/** A row with a label in front, wrapped between its items. Empty if there are no items. */
export function labelledRow(label: string, items: readonly string[]): string[] {
  return withLabelColumn(label, wrapItems(items, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
}

/** A labelled row of as many items as fit `maxLines`, and a count of the rest. */
export function cappedRow(
  label: string,
  items: readonly string[],
  maxLines = 2,
  rest = 'more (--verbose)',
): string[] {
  const rowWith = (count: number) =>
    labelledRow(label, [
      ...items.slice(0, count),
      ...(count < items.length ? [`${formatNumber(items.length - count)} ${rest}`] : []),
    ]);
  if (rowWith(items.length).length <= maxLines) return rowWith(items.length);
  let count = 1;
  while (rowWith(count + 1).length <= maxLines) count++;
  return rowWith(count);
}

function dependenceRow({ failures, measure }: TimingDependence): string[] {
  const sentences = failures.map(
    ({ corner, changes, subjects }) =>
      `The problem with ${formatList(subjects)} occurs in the ${corner} cluster (${changes.join(', ')}), but not in the ${corner === 'fastest' ? 'slowest' : 'fastest'}.`,
  );
  const text = `${sentences.join(' ')} Measure yours, and set it with --change:`;
  const commands = measure.map(({ name, command }) => `${name}  ${command}`);
  return withLabelColumn('Depends', [...wrap(text, PAGE_WIDTH - LABEL_WIDTH), ...commands], LABEL_WIDTH);
}

export interface Footer {
  readonly assumptions: Assumptions;
  /** Leaves out the placement and the minor assumptions. */
  readonly isBrief?: boolean;
  /** What only this command assumes, such as its seeds. */
  readonly alsoAssumes?: readonly string[];
  /** Set if the outcome depends on times that the user has not set. */
  readonly dependence?: TimingDependence | null;
  /** The ids that accept the reasons for a WARN. */
  readonly allowIds?: readonly string[];
  /** Commands or flags to try next. None is broken across lines, so that each can be pasted. */
  readonly next: readonly string[];
}

export function footerLines({
  assumptions,
  isBrief,
  alsoAssumes = [],
  dependence,
  allowIds,
  next,
}: Footer): string[] {
  return [
    ...acceptRow(allowIds),
    ...(dependence ? dependenceRow(dependence) : []),
    ...(isBrief ? [] : placementRow(assumptions)),
    ...labelledRow('Assumes', [...setupItems(assumptions, isBrief), ...alsoAssumes]),
    ...nextRow(next),
  ];
}

/** The last row alone, for a command that simulates nothing. */
export function nextRow(next: readonly string[]): string[] {
  const lines: string[] = [];
  for (const whole of next) {
    const item = whole.length > PAGE_WIDTH - LABEL_WIDTH ? withoutTypedOptions(whole) : whole;
    const joined = `${lines.at(-1)} · ${item}`;
    if (lines.length > 0 && joined.length <= PAGE_WIDTH - LABEL_WIDTH) lines[lines.length - 1] = joined;
    else lines.push(item);
  }
  return withLabelColumn('Next', lines, LABEL_WIDTH);
}

/** A footer with one line of assumptions, or more if other versions ran than were asked for. `alsoAssumes` begins with the one that is always shown. */
export function shortFooterLines({
  assumptions,
  alsoAssumes = [],
  dependence,
  allowIds,
  next,
}: Footer): string[] {
  const { servers, clients } = assumptions;
  const nearest = clients.flatMap(({ library, isNearest }) => (isNearest ? library! : []));
  const shown = [...(servers.some(runsAsNewest) ? [serverText(assumptions)] : []), ...new Set(nearest)];
  const main = [
    serverText(assumptions),
    ...dnsItems(assumptions),
    ...clientItems(
      clients.filter(({ isNearest }) => !isNearest),
      true,
    ),
    ...zoneItems(assumptions).slice(0, 1),
    ...workloadItems(assumptions, true, 'no data'),
  ];
  const rowOf = (items: readonly string[]): string[] =>
    labelledRow('Assumes', [...items, ...alsoAssumes.slice(0, 1), 'more with --verbose']);
  for (const item of main)
    if (!shown.includes(item) && rowOf([...shown, item]).length === 1) shown.push(item);
  return [
    ...acceptRow(allowIds),
    ...(dependence ? dependenceRow(dependence) : []),
    ...rowOf(shown),
    ...nextRow(next).slice(0, 1),
  ];
}

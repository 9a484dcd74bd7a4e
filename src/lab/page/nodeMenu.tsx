/**
 * The menus of nodes, pods, hosts and sites, which inject faults or commands at the current playback time.
 */

import type { ComponentChildren, JSX } from 'preact';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import type { Action } from '../../domain/scenario/scenario.ts';
import { formatExactMs, formatList, formatTime } from '../../util/text/format.ts';
import { domainLabel, domainStateAt, type SelectableDomain } from '../failureDomains.ts';
import type { NarratedSentence } from '../narration.ts';
import { isDownAt } from '../nodeViewModels.ts';
import { initialLatencyUs, repairsOf } from '../repairs.ts';
import { canRemoveNode } from '../scenarioChanges.ts';
import { FAULT_DURATION_US, itemRenderer, type MenuAction } from './actionItems.tsx';
import type { NodePosition } from './diagram/diagramLayout.ts';
import { openInspector } from './inspector.tsx';
import { lessonSteps } from './lessonProgress.ts';
import { liveSettingItems } from './liveSettingMenu.tsx';
import { MenuItem, openPopover } from './Popover.tsx';
import { healActions, openPartitionMenu } from './partitionMenu.tsx';
import { narrationSteps, now } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { addChange, isLive, prepared, shownView } from './store.ts';

const POD_FAULTS = [
  ['crash-container', 'Crash the container', 'the kubelet restarts it'],
  ['delete-pod', 'Delete the pod', 'with hooks'],
  ['kill', 'Kill the pod', 'replaced at Start'],
  ['power-off', 'Lose its Kubernetes node', 'until Start'],
  ['drain', 'Drain its Kubernetes node', ''],
  ['rollout', 'Rolling update', ''],
] as const;

function nodeActions({ name, kind }: NodePosition): MenuAction[] {
  const target = [name];
  const forUs = isLive.value ? null : FAULT_DURATION_US;
  const isolate: MenuAction = {
    label: 'Partition from all nodes',
    note: forUs === null ? 'until Reconnect' : 'for 20 s',
    action: { do: 'isolate', target, forUs },
  };
  if (kind === 'client') return [isolate];
  if (isDownAt(shownView.value!.trace, name, now.value))
    return [{ label: 'Start', note: '', action: { do: 'start', target } }];
  const pause: MenuAction = {
    label: 'Pause',
    note: forUs === null ? 'until Resume' : 'for 20 s',
    action: { do: 'pause', target, forUs },
  };
  if (podOfNode(prepared.value!.scenario.deployment, name) !== undefined) {
    return [
      ...POD_FAULTS.map(([verb, label, note]) => ({ label, note, action: { do: verb, target } })),
      pause,
      isolate,
    ];
  }
  return [
    { label: 'Crash', note: 'SIGKILL', action: { do: 'kill', target } },
    { label: 'Shut down', note: 'SIGTERM', action: { do: 'stop', target } },
    {
      label: 'Crash and restart',
      note: 'after 1 s',
      action: { do: 'kill', target },
      followUp: { do: 'start', target },
    },
    pause,
    isolate,
  ];
}

function domainActions(domain: SelectableDomain): MenuAction[] {
  const { kind, target } = domain;
  const state = domainStateAt(shownView.value!.trace, domain, now.value);
  const item = (label: string, note: string, action: Action): MenuAction => ({ label, note, action });
  if (state === 'down') return [item('Start', '', { do: 'start', target })];
  const network =
    state === 'partitioned'
      ? [item('Reconnect', '', { do: 'rejoin', target })]
      : [
          item('Cut off', 'partition, until Reconnect', { do: 'isolate', target, forUs: null }),
          item('Cut off briefly', 'for 20 s', { do: 'isolate', target, forUs: FAULT_DURATION_US }),
        ];
  if (kind === 'pod')
    return [
      item('Take down', 'killed, until Start', { do: 'kill', target }),
      item('Delete', 'replaced at once', { do: 'delete-pod', target }),
      ...network,
    ];
  const hasPods = prepared.value!.scenario.deployment.kubernetes !== undefined;
  return [
    item('Take down', 'power loss, until Start', { do: 'power-off', target }),
    ...(hasPods ? [item('Drain', 'evicts its pods', { do: 'drain', target })] : []),
    ...network,
  ];
}

/** Returns the other servers and Sentinels. Empty for a client. */
function peersOf({ name, kind }: NodePosition): string[] {
  if (kind === 'client') return [];
  const { deployment } = prepared.value!.scenario;
  return [...deployment.redis, ...deployment.sentinels]
    .map((node) => node.name)
    .filter((peer) => peer !== name);
}

const LATENCIES_MS = [10, 100, 500, 2000];

/** Returns the faults that can be injected on the link between two nodes. */
function linkActions({ name }: NodePosition, peer: string): MenuAction[] {
  const between = [[name], [peer]] as const;
  const setLatency = (label: string, latencyUs: number): MenuAction => ({
    label,
    note: 'each way',
    action: { do: 'network', between, conditions: { latencyUs }, forUs: null },
  });
  return [
    {
      label: 'Drop all packets',
      note: 'for 20 s',
      action: { do: 'cut', groups: between, forUs: FAULT_DURATION_US },
    },
    ...LATENCIES_MS.map((ms) => setLatency(`Set latency to ${formatExactMs(ms)}`, ms * 1000)),
    setLatency('Restore the original latency', initialLatencyUs(prepared.value!.scenario, name, peer)),
  ];
}

function commandsFor({ name, kind }: NodePosition): MenuAction[] {
  const send = (words: readonly string[]): MenuAction => ({
    label: words.join(' '),
    note: '',
    action: { do: 'command', target: [name], words },
  });
  const masters = prepared.value!.scenario.deployment.sentinels[0]?.config.masters ?? [];
  if (kind === 'sentinel')
    return masters.flatMap((master) => [
      send(['SENTINEL', 'FAILOVER', master.name]),
      send(['SENTINEL', 'RESET', master.name]),
    ]);
  return kind === 'server' ? [send(['DEBUG', 'SLEEP', '8'])] : [];
}

/** Returns the latest narration sentence about the node, up to the current playback time. */
function reasonFor(name: string): { readonly t: number; readonly sentence: NarratedSentence } | null {
  for (const { t, sentences } of narrationSteps.value.toReversed()) {
    if (t > now.value + 0.02) continue;
    const match =
      sentences.find(({ node }) => node === name) ??
      sentences.find(({ text }) => new RegExp(`(?<![\\w-])${shortenNames.value(name)}(?![\\w-])`).test(text));
    if (match !== undefined) return { t, sentence: match };
  }
  return null;
}

export function openDomainMenu(domain: SelectableDomain, anchor: Element): void {
  const items = itemRenderer()(domainActions(domain));
  openPopover(anchor, `${domainLabel(domain)}, at ${formatTime(now.value)}`, () => (
    <>
      <p class="why" id="why">
        Runs {shortenNames.value(formatList(domain.nodes))}
      </p>
      {items}
    </>
  ));
}

export function openNodeMenu(place: NodePosition, anchor: Element): void {
  const renderItems = itemRenderer();
  const from = `at ${formatTime(now.value)}`;
  const submenuButton = (label: string, title: string, content: () => ComponentChildren) => (
    <button type="button" key={label} onClick={() => openPopover(anchor, `${title}, ${from}`, content)}>
      {label}
    </button>
  );
  const peers = peersOf(place);
  const links = () =>
    peers.map((peer) =>
      submenuButton(`To ${shortenNames.value(peer)} …`, `${place.name} to ${peer}`, () =>
        renderItems(linkActions(place, peer)),
      ),
    );
  const settings = () => liveSettingItems(anchor);
  const commands = commandsFor(place);
  const repairs = repairsOf(place.name, prepared.value!.scenario.timeline, Math.round(now.value * 1000));
  const faults = nodeActions(place).filter(({ action }) => !repairs.some(({ fault }) => fault === action.do));
  const actions = (
    <>
      {renderItems([...repairs.map((each) => ({ ...each, note: '' })), ...healActions(), ...faults])}
      <button type="button" onClick={() => openPartitionMenu(place.name, anchor)}>
        Partition a group …
      </button>
      {place.kind === 'sentinel' && submenuButton('Change a setting …', 'Running Sentinels', settings)}
      {peers.length > 0 && submenuButton('Disrupt one link …', place.name, links)}
      {commands.length > 0 && submenuButton('Send a command …', place.name, () => renderItems(commands))}
      {canRemoveNode(prepared.value!.scenario, place.name) && (
        <MenuItem
          label="Remove"
          note="for the whole run"
          onSelect={() => void addChange({ kind: 'without', node: place.name })}
        />
      )}
    </>
  );
  const note = lessonSteps.value.length === 0 && <Reason name={place.name} />;
  const title = `${place.name}, ${from}`;
  const target = { node: place.name, atMs: now.value };
  if (!isLive.value) {
    void openInspector(anchor, title, target, { note, actions });
    return;
  }
  // The state of a node takes a simulation of the whole run, for which an action should not wait.
  openPopover(anchor, title, () => (
    <>
      {actions}
      <MenuItem
        label="Show its state …"
        onSelect={() => void openInspector(anchor, title, target, { note })}
      />
    </>
  ));
}

function Reason({ name }: { readonly name: string }): JSX.Element | null {
  const reason = reasonFor(name);
  if (reason === null) return null;
  const { t, sentence } = reason;
  return (
    <p class="why">
      <span class="muted">{formatTime(t)} </span>
      {sentence.text}
      {sentence.because !== '' && <span class="muted">: {sentence.because}</span>}
      {sentence.rule !== null && <span class="rule"> {sentence.rule}</span>}
    </p>
  );
}

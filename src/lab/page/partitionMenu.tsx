/** Partitions a group of nodes and clients from the rest, and heals such partitions. */

import { signal } from '@preact/signals';
import { nodeNamesOf } from '../../domain/deployment/deployment.ts';
import { machineNamesOf } from '../../simulation/run/machineLayout.ts';
import { formatTime } from '../../util/text/format.ts';
import { FAULT_DURATION_US, itemRenderer, type MenuAction } from './actionItems.tsx';
import { openPopover } from './Popover.tsx';
import { now } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { prepared } from './store.ts';

function cutActions(side: readonly string[], all: readonly string[]): MenuAction[] {
  const groups = [side, all.filter((name) => !side.includes(name))] as const;
  if (groups.some(({ length }) => length === 0)) return [];
  return [
    { label: 'Cut off', note: 'until Heal', action: { do: 'cut', groups, forUs: null } },
    { label: 'Cut off briefly', note: 'for 20 s', action: { do: 'cut', groups, forUs: FAULT_DURATION_US } },
  ];
}

export function openPartitionMenu(first: string, anchor: Element): void {
  const { deployment, clients } = prepared.value!.scenario;
  const all = [...nodeNamesOf(deployment), ...clients.map(({ name }) => name)];
  const machines = machineNamesOf(prepared.value!.scenario);
  // No partition separates processes that share a network interface.
  const onMachineOf = (name: string): string[] =>
    all.filter((each) => machines.get(each) === machines.get(name));
  const side = signal(onMachineOf(first));
  const toggle = (name: string): void => {
    const mates = onMachineOf(name);
    const others = side.value.filter((each) => !mates.includes(each));
    side.value = side.value.includes(name) ? others : [...others, ...mates];
  };
  const renderItems = itemRenderer();
  openPopover(anchor, `Partition these from the rest, at ${formatTime(now.value)}`, () => (
    <>
      <fieldset class="members" aria-label="Group">
        {all.map((name) => (
          <button
            type="button"
            key={name}
            aria-pressed={side.value.includes(name)}
            onClick={() => toggle(name)}
          >
            {shortenNames.value(name)}
          </button>
        ))}
      </fieldset>
      {renderItems(cutActions(side.value, all))}
    </>
  ));
}

/** Empty unless a partition without an end has begun. */
export function healActions(): MenuAction[] {
  const last = prepared.value!.scenario.timeline.findLast(
    ({ atUs, verb }) =>
      atUs <= Math.round(now.value * 1000) &&
      (verb.do === 'heal' || (verb.do === 'cut' && verb.forUs === null)),
  );
  if (last?.verb.do !== 'cut') return [];
  return [{ label: 'Heal', note: 'reconnects the groups', action: { do: 'heal', groups: null } }];
}

import { isNumeric } from '../../../../models/network/address.ts';
import { FILL_IN, isPlaceholder } from '../../../domain/deployment/placeholders.ts';
import { resolvesOnce } from '../../../domain/deployment/versions.ts';
import { list } from '../../../util/text/numbers.ts';
import { replace } from '../edits.ts';
import { agreedBy } from '../fault.ts';
import { oncePerLine, saidOf } from '../reading.ts';
import type { Edit, PlayedRule } from '../rule.ts';
import { nameOf, type Watcher, writtenHost } from '../site.ts';
import { nodesAt } from '../starting.ts';

function resolveHostnamesEdits(monitor: Watcher): readonly Edit[] {
  const { sentinel, master } = monitor;
  if (isPlaceholder(writtenHost(monitor))) return [];
  const line = sentinel.places.get(master.name);
  return line === undefined ? [] : [replace(line, 'sentinel resolve-hostnames yes', line.text)];
}

function rejectsHostname(monitor: Watcher): boolean {
  const { node } = monitor.sentinel;
  return !isNumeric(writtenHost(monitor)) && !node.config.resolveHostnames && !resolvesOnce(node.server);
}

export const hostnameNotResolved: PlayedRule = {
  id: 'hostname-not-resolved',
  severity: 'error',
  when: 'Sentinels watch a host name, and may not look up names: from Redis 6.2 on they need a line for that.',
  costs: 'Each Sentinel exits at its start: nobody takes over.',
  fix: 'sentinel resolve-hostnames yes, or a fixed address in place of the name.',
  source: 'createSentinelAddr; S-HOST-3',
  find: (context) => {
    const rejecting = context.monitorSets.flatMap(({ monitors }) => monitors).filter(rejectsHostname);
    const [first] = rejecting;
    // No master hostname is rejected, but hostnames of replicas or other Sentinels may have been.
    if (first === undefined) {
      const loadHits = oncePerLine(saidOf(context, 'hostname-not-resolved'));
      return loadHits.map((hit) => ({
        ...hit,
        fault: agreedBy(context.groups[0], nodesAt(context, hit.at)),
      }));
    }
    const sentinelNames = [...new Set(rejecting.map(({ sentinel }) => nameOf(sentinel)))];
    const isAll = sentinelNames.length === context.draft.sentinels.length;
    const host = writtenHost(first);
    const why = isPlaceholder(host)
      ? `${host} is neither an address nor a host name`
      : `Sentinels may not look up a host name such as ${host}`;
    const message = `${list(sentinelNames)} ${sentinelNames.length === 1 ? 'exits' : 'exit'} at the start, as ${why}${isAll ? ': nobody takes over' : ''}.`;
    const fix = isPlaceholder(host) ? { fix: FILL_IN } : {};
    const fault = agreedBy(context.groups[0], sentinelNames);
    return [{ at: first.at, message, ...fix, fault, edits: rejecting.flatMap(resolveHostnamesEdits) }];
  },
};

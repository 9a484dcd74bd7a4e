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

function allowed(watcher: Watcher): readonly Edit[] {
  const { sentinel, master } = watcher;
  if (isPlaceholder(writtenHost(watcher))) return [];
  const line = sentinel.places.get(master.name);
  return line === undefined ? [] : [replace(line, 'sentinel resolve-hostnames yes', line.text)];
}

function isRefused(watcher: Watcher): boolean {
  const { node } = watcher.sentinel;
  return !isNumeric(writtenHost(watcher)) && !node.config.resolveHostnames && !resolvesOnce(node.server);
}

export const hostnameNotResolved: PlayedRule = {
  id: 'hostname-not-resolved',
  severity: 'error',
  when: 'Sentinels watch a host name, and may not look up names: from Redis 6.2 on they need a line for that.',
  costs: 'Each Sentinel exits at its start: nobody takes over.',
  mend: 'sentinel resolve-hostnames yes, or a fixed address in place of the name.',
  source: 'createSentinelAddr; S-HOST-3',
  find: (site) => {
    const refused = site.watches.flatMap(({ watchers }) => watchers).filter(isRefused);
    const [first] = refused;
    // Names of replicas and of other Sentinels are refused, too.
    if (first === undefined) {
      const said = oncePerLine(saidOf(site, 'hostname-not-resolved'));
      return said.map((hit) => ({ ...hit, fault: agreedBy(site.groups[0], nodesAt(site, hit.at)) }));
    }
    const who = [...new Set(refused.map(({ sentinel }) => nameOf(sentinel)))];
    const isAll = who.length === site.draft.sentinels.length;
    const host = writtenHost(first);
    const why = isPlaceholder(host)
      ? `${host} is neither an address nor a host name`
      : `Sentinels may not look up a host name such as ${host}`;
    const message = `${list(who)} ${who.length === 1 ? 'exits' : 'exit'} at the start, as ${why}${isAll ? ': nobody takes over' : ''}.`;
    const mend = isPlaceholder(host) ? { mend: FILL_IN } : {};
    const fault = agreedBy(site.groups[0], who);
    return [{ at: first.at, message, ...mend, fault, edits: refused.flatMap(allowed) }];
  },
};

import { needsNoAuth } from '../../../../models/acl/access.ts';
import { isProtected } from '../../../../models/acl/door.ts';
import { list } from '../../../util/text/numbers.ts';
import { exposureOf, isOnHost, isUnlocked, portAt } from '../exposure.ts';
import type { Fault } from '../fault.ts';
import type { PlayedRule } from '../rule.ts';
import { isCutShort, lineOf, nameOf } from '../site.ts';

export const openToNetwork: PlayedRule = {
  id: 'open-to-network',
  severity: 'warning',
  when: 'A server or a Sentinel can be reached from everywhere, and asks for no password.',
  costs: 'One FLUSHALL, REPLICAOF or SENTINEL REMOVE of anybody is an outage.',
  mend: 'Publish the port on 127.0.0.1 only, or set passwords.',
  source: 'Redis documentation, "Security"; protected mode is off in the official image',
  find: (site) => {
    const { draft, compose, groups } = site;
    const open = [...draft.redis, ...draft.sentinels].filter(
      (each) =>
        (exposureOf(compose, each) === 'everybody' || (compose === null && isUnlocked(each))) &&
        needsNoAuth(each.node.config) &&
        // Of a Sentinel it is mostly the password of its master.
        (each.node.kind === 'sentinel' || !isCutShort(site, each)) &&
        !isProtected(each.node.config, each.node.config),
    );
    const [first] = open;
    if (first === undefined) return [];
    const can = first.node.kind === 'sentinel' ? 'tell them to forget the master' : 'delete all data';
    const isPublished = compose !== null && !isOnHost(compose, first);
    const message = `Anybody on the network can ${can}: ${list(open.map(nameOf))} ${open.length === 1 ? 'is' : 'are'} ${isPublished ? 'published' : 'open to everybody'} without a password.`;
    const names = open.map(nameOf);
    const fault: Fault =
      first.node.kind === 'sentinel'
        ? { outage: 'forgotten', group: groups[0], nodes: names }
        : { outage: 'emptied', group: groups.find(({ master }) => names.includes(nameOf(master))) };
    if (isPublished) return [{ at: portAt(compose, first), message, fault }];
    return [
      {
        at: compose === null ? lineOf(first, 'protected-mode') : portAt(compose, first),
        message,
        mend: 'requirepass and masterauth, and sentinel auth-pass',
        fault,
      },
    ];
  },
};

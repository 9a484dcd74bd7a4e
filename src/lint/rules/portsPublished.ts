import { needsNoAuth } from '../../../models/acl/access.ts';
import { formatList } from '../../util/text/format.ts';
import { exposureOf, publishedPortPosition } from '../exposure.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const portsPublished: StaticRule = {
  id: 'ports-published',
  severity: 'note',
  when: 'A node is exposed, and protected only by its password.',
  costs: 'A leaked password gives remote access.',
  fix: 'Publish the port on 127.0.0.1 only, unless other hosts need it.',
  source: 'Redis documentation, "Security"',
  notSimulated: 'needs-attacker',
  find: ({ draft, compose }) => {
    const exposed = [...draft.redis, ...draft.sentinels].filter(
      (each) => exposureOf(compose, each) === 'everybody' && !needsNoAuth(each.node.config),
    );
    const [first] = exposed;
    if (first === undefined) return [];
    const message = `${formatList(exposed.map(nameOf))} ${exposed.length === 1 ? 'is' : 'are'} reachable from other hosts, and protected only by a password.`;
    return [{ at: publishedPortPosition(compose, first), message }];
  },
};

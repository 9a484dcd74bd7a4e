import { needsNoAuth } from '../../../../models/acl/access.ts';
import { formatList } from '../../../util/text/format.ts';
import { exposureOf, publishedPortPosition } from '../exposure.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const portsPublished: StaticRule = {
  id: 'ports-published',
  severity: 'note',
  when: 'A server can be reached from everywhere, and only its password protects it.',
  costs: 'Whoever knows the password can do everything.',
  fix: 'Publish the port on 127.0.0.1 only, if nobody elsewhere needs it.',
  source: 'Redis documentation, "Security"',
  unplayed: 'needs-an-intruder',
  find: ({ draft, compose }) => {
    const exposed = [...draft.redis, ...draft.sentinels].filter(
      (each) => exposureOf(compose, each) === 'everybody' && !needsNoAuth(each.node.config),
    );
    const [first] = exposed;
    if (first === undefined) return [];
    const message = `${formatList(exposed.map(nameOf))} can be reached from everywhere: only the password protects ${exposed.length === 1 ? 'it' : 'them'}.`;
    return [{ at: publishedPortPosition(compose, first), message }];
  },
};

import { needsNoAuth } from '../../../../models/acl/access.ts';
import { list } from '../../../util/text/numbers.ts';
import { exposureOf, portAt } from '../exposure.ts';
import type { UnplayedRule } from '../rule.ts';
import { nameOf } from '../site.ts';

export const portsPublished: UnplayedRule = {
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
    const message = `${list(exposed.map(nameOf))} can be reached from everywhere: only the password protects ${exposed.length === 1 ? 'it' : 'them'}.`;
    return [{ at: portAt(compose, first), message }];
  },
};

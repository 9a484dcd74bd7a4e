import { isVersionAtLeast } from '../../../domain/deployment/versions.ts';
import type { StaticRule } from '../rule.ts';

const DEPRECATED_NAME = /^slaveof$|slave/;

export const deprecatedDirective: StaticRule = {
  id: 'deprecated-directive',
  severity: 'note',
  when: 'A line has the name that a directive had before Redis 5.',
  costs: 'It works, until a version comes that has forgotten it.',
  fix: 'The name with replica in it.',
  source: 'The table of directives of Redis 7, where the old names are aliases',
  unplayed: 'harmless',
  find: ({ draft }) => {
    for (const { node, places } of draft.redis) {
      for (const { at, words } of places.values()) {
        const name = words[0]!.text.toLowerCase();
        if (!DEPRECATED_NAME.test(name) || !isVersionAtLeast(node.server, '5.0')) continue;
        return [
          {
            at,
            message: `${name} is called ${name.replace('slaveof', 'replicaof').replace('slave', 'replica')} since Redis 5.`,
          },
        ];
      }
    }
    return [];
  },
};

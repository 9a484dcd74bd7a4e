import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import type { StaticRule } from '../rule.ts';

const DEPRECATED_NAME = /^slaveof$|slave/;

export const deprecatedDirective: StaticRule = {
  id: 'deprecated-directive',
  severity: 'note',
  when: 'A directive uses its name from before Redis 5.',
  costs: 'A future version may drop the alias.',
  fix: 'Use the current name.',
  source: 'The table of directives of Redis 7, where the old names are aliases',
  notSimulated: 'harmless',
  find: ({ draft }) => {
    for (const { node, places } of draft.redis) {
      for (const { at, words } of places.values()) {
        const name = words[0]!.text.toLowerCase();
        if (!DEPRECATED_NAME.test(name) || !isVersionAtLeast(node.server, '5.0')) continue;
        return [
          {
            at,
            message: `Redis 5 renamed ${name} to ${name.replace('slaveof', 'replicaof').replace('slave', 'replica')}.`,
          },
        ];
      }
    }
    return [];
  },
};

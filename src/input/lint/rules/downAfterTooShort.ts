import { setting } from '../../../util/text/numbers.ts';
import { setFor } from '../edits.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, settingOf } from '../site.ts';

export const downAfterTooShort: PlayedRule = {
  id: 'down-after-too-short',
  severity: 'warning',
  when: 'down-after-milliseconds is 1 s or less.',
  costs:
    'A long command, a fork or a busy machine starts a failover, with its lost writes and cut connections.',
  mend: 'sentinel down-after-milliseconds <master> 5000',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-2',
  find: (site) =>
    site.watches.flatMap(({ name, watchers }) => {
      const found = watchers.find(({ master }) => master.downAfterMs <= 1000);
      if (found === undefined) return [];
      const { downAfterMs } = found.master;
      const written = found.sentinel.places.get(`down-after-milliseconds ${name}`)?.words[3]?.text ?? '';
      const misread = /^\d+\D/.test(written)
        ? `${written} means ${setting(downAfterMs)} to a Sentinel. `
        : '';
      return [
        {
          at: settingOf(found, 'down-after-milliseconds'),
          message: `${misread}After ${setting(downAfterMs)} of silence ${name} counts as dead: a long command or a busy machine is enough for a failover.`,
          mend: `sentinel down-after-milliseconds ${name} 5000`,
          fault: { outage: 'stall', group: groupOf(site, found) },
          edits: watchers.flatMap((watcher) => setFor(watcher, 'down-after-milliseconds', 5000)),
        },
      ];
    }),
};

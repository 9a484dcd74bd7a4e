import { setting } from '../../../util/text/numbers.ts';
import { setFor } from '../edits.ts';
import { lineAt, saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, settingOf } from '../site.ts';

const LONG_MS = 20_000;

export const slowDetection: PlayedRule = {
  id: 'slow-detection',
  severity: 'warning',
  when: 'down-after-milliseconds is 20 s or more; the default is 30 s, that of images of bitnami 60 s.',
  costs: 'Nobody can write for that time, and a second or two more.',
  mend: 'sentinel down-after-milliseconds <master> 5000',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-2',
  find: (site) => {
    // A line that is refused may have had another value.
    if (saidOf(site, 'bad-directive').some(({ at }) => /down-after/.test(lineAt(at)))) return [];
    return site.watches.flatMap(({ name, watchers }) => {
      // As many as the quorum have to see it.
      const byPatience = [...watchers].sort((a, b) => a.master.downAfterMs - b.master.downAfterMs);
      const { downAfterMs } = byPatience[Math.min(byPatience.length, watchers[0].master.quorum) - 1]!.master;
      if (downAfterMs < LONG_MS) return [];
      const found = watchers.find(({ master }) => master.downAfterMs === downAfterMs)!;
      return [
        {
          at: settingOf(found, 'down-after-milliseconds'),
          message: `The Sentinels wait ${setting(downAfterMs)} before they take ${name} for dead, and nobody can write for that long at least.`,
          mend: `sentinel down-after-milliseconds ${name} 5000`,
          edits: watchers.flatMap((watcher) => setFor(watcher, 'down-after-milliseconds', 5000)),
          fault: { outage: 'death', group: groupOf(site, found) },
        },
      ];
    });
  },
};

import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import { agreedBy } from '../fault.ts';
import { oncePerLine, saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';
import type { LintContext } from '../site.ts';
import { nodesAt } from '../starting.ts';

/** An address that no container has may be that of another machine. */
const MAY_BE_ELSEWHERE = /^[\d.]+ is not a Redis node/;

/** Of a Sentinel whose file is not there nobody knows what it would watch. */
const WATCHES_NOTHING = /monitors? no master/;

/** Whether it has been told already why: the file is not there, or its line was refused. */
function isExplained(site: LintContext): boolean {
  const isRefused = ({ severity, found }: Diagnostic) =>
    severity === 'error' && /^sentinel\s+monitor\s/i.test(found);
  return saidOf(site, 'does-not-start').length > 0 || site.problems.some(isRefused);
}

export const masterNotFound: PlayedRule = {
  id: 'master-not-found',
  severity: 'error',
  when: 'The address that Sentinels watch leads to no Redis of the deployment.',
  costs: 'They see a dead master without replicas, for ever: nobody takes over.',
  mend: 'The service name of the master, or its fixed address.',
  source: 'sentinelReconnectInstance',
  find: (site) =>
    oncePerLine(saidOf(site, 'master-not-found'))
      .filter(({ message }) => !WATCHES_NOTHING.test(message) || !isExplained(site))
      .map((hit) => ({
        ...hit,
        fault: agreedBy(site.groups[0], nodesAt(site, hit.at)),
        severity: MAY_BE_ELSEWHERE.test(hit.message) ? 'warning' : 'error',
      })),
};

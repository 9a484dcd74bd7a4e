/** Lint rule: the cluster fails over, but a client behind its HAProxy cannot write. */
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { PROXY_RULE } from '../../domain/haproxy/readFrontends.ts';
import { hitsFromDiagnostics } from '../../lint/hits.ts';
import type { StaticRule } from '../../lint/rule.ts';
import { simulate } from '../../simulation/run/simulate.ts';

export const proxyStopsWrites: StaticRule = {
  id: PROXY_RULE,
  severity: 'error',
  when: 'HAProxy does not start, or writes through it fail, at once or after a failover.',
  costs: 'Applications behind the proxy cannot write.',
  fix: "List every server in the backend, with a tcp-check that sends the servers' password, if any, and expects role:master.",
  source: 'A simulation',
  notSimulated: 'needs-manual-recovery',
  find: (context) => {
    const prepared = context.prepareProxyTest?.();
    if (!prepared) return hitsFromDiagnostics(context, PROXY_RULE);
    return simulate(prepared, 1).tests.flatMap(({ steps }) => {
      const failed = steps.filter(({ verdict }) => verdict === false);
      // If the cluster itself fails, the proxy is not the cause.
      if (failed.some(({ proxy }) => proxy === undefined)) return [];
      return failed.map(({ proxy, detail }) => ({
        at: proxyNamed(prepared.scenario.deployment, proxy!)!.at,
        message: `Through HAProxy (${proxy}) ${detail}.`,
      }));
    });
  },
};

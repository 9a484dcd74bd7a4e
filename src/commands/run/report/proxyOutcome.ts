/** Describes what the built-in failover test costs a client that connects through HAProxy. */

import type { ProxyFrontend } from '../../../domain/deployment/proxy.ts';
import { gapsEndingAfter, longestOutageMs } from '../../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { proxyClientName } from '../../../simulation/run/failoverTest.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { asLowerBound, formatDowntime, pluralize } from '../../../util/text/format.ts';

export function proxyTexts(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  proxies: readonly ProxyFrontend[],
): string[] {
  return proxies.flatMap(({ name, server }) => {
    const test = tests.find(({ servers }) => servers.includes(server));
    const client = run.clients.find((each) => each.name === proxyClientName(name));
    if (test === undefined || client === undefined) return [];
    const subject = `Through HAProxy (${name})`;
    if (client.acked === 0) return [`${subject} no write succeeds, even before the crash.`];
    const gaps = gapsEndingAfter(client.gaps, test.crashAt).filter(([from]) => from < test.endAt);
    const downtime = asLowerBound(formatDowntime(longestOutageMs.wholeGap(gaps)), client.hasOpenOutage);
    const lost = client.lost === null ? '' : `, ${pluralize(client.lost.count, 'lost write')}`;
    return [`${subject}: ${downtime} of write downtime${lost}.`];
  });
}

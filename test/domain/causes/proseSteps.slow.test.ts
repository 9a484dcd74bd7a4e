/** Advice takes a command that changes a cluster from manualRepairs.ts, whose rows are played, or from a replayed fix. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const COMMAND =
  /CONFIG (?:SET|REWRITE)|REPLICAOF|SLAVEOF|SENTINEL (?:RESET|SET|REMOVE|MONITOR|FAILOVER|CONFIG)|CLIENT (?:KILL|PAUSE)|ACL SETUSER/;
const STEP = new RegExp(
  `\\b(?:[Rr]un|[Ss]end|[Uu]se|[Ii]ssue|[Tt]ry|[Tt]hen|[Ww]ith) \`?(?:redis-cli [^,.]*)?(?:${COMMAND.source})`,
  'g',
);
const COMMENT = /^\s*(?:\/\/|\/?\*).*$/gm;

/** The product replays these fixes before it prints them. */
const REPLAYED = ['diagnosis/fixes/', 'commands/test/baseline/rollout/'];

const EXCEPTIONS = [
  // These tell what a fault, a client or a Sentinel does.
  'addons/incidents/analysis/logs/observedFailover.ts: with SENTINEL FAILOVER',
  'domain/causes/clientCauses.ts: run CLIENT KILL',
  'domain/scenario/faultSyntax.ts: Send `SENTINEL FAILOVER',
  'experiment/faults/yearlyRates.ts: with SENTINEL FAILOVER',
  'lint/rules/openToNetwork.ts: with SENTINEL REMOVE',
  // These prevent a loss in a planned failover, and repair nothing.
  'domain/causes/lossCauses.ts: with CLIENT PAUSE',
  'lint/rules/failoverHooks.ts: Run CLIENT PAUSE',
  // A hint in an exercise on a simulated cluster.
  'addons/runbooks/shell/drill.ts: with CONFIG SET',
  // This is ENABLE_AOF. Importing the table would add it to the first download of the lab.
  'domain/deployment/changes/tradeOffs.ts: with CONFIG SET',
];

test('no source file words a step of its own', () => {
  const steps = readdirSync('src', { recursive: true })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /\.tsx?$/.test(file) && !REPLAYED.some((folder) => file.startsWith(folder)))
    .flatMap((file) => {
      const found = readFileSync(`src/${file}`, 'utf8').replace(COMMENT, '').match(STEP) ?? [];
      return found.map((step) => `${file}: ${step}`);
    });
  expect(steps.sort()).toEqual(EXCEPTIONS.toSorted());
});

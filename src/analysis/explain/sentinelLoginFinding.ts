/** Explains a client that never reaches a server, because the Sentinels do not let it log in. */

import { clientPassword } from '../../domain/causes/accessCauses.ts';
import { isNeverServed } from '../../domain/metrics/writeOutage.ts';
import type { RunClient } from '../../domain/runResult/runDocument.ts';
import { sentinelLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import type { Evidence } from './evidence.ts';
import { type Finding, step } from './explanation.ts';
import { notSimulated } from './fixes/fixText.ts';

/** Null if the client can log in, or if its credentials are unknown, as in a recording. */
export function sentinelLoginFinding({ run, context }: Evidence, client: RunClient): Finding | null {
  const plan = run?.plans.find(({ name }) => name === client.name);
  if (plan === undefined || context.deployment === undefined || !isNeverServed(client)) return null;
  const problem = sentinelLoginProblem(plan, context.deployment);
  if (problem === null) return null;
  const because = 'a Sentinel with a password gives the master’s address only to clients that have logged in';
  return {
    kind: 'refused-writes',
    subject: client.name,
    title: `${client.name} ${problem.text}`,
    at: 0,
    until: null,
    steps: [step(null, client.name, 'never connects to a server', { because, importance: 'high' })],
    ahead: null,
    toChange: [notSimulated(problem.fix)],
    causes: [clientPassword.id],
    unknown: [],
  };
}

/** Explains a client that never reaches a server, because the Sentinels do not let it log in. */

import { clientPassword } from '../domain/causes/accessCauses.ts';
import type { RunClient } from '../domain/runResult/runDocument.ts';
import { sentinelLoginProblem } from '../domain/scenario/clientCredentials.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, step } from './explanation.ts';
import { notSimulated } from './fixText.ts';

/** For a client that is never served. Null if it can log in, or if its credentials are unknown, as in a recording. */
export function sentinelLoginFinding({ run, context }: RunEvidence, client: RunClient): Finding | null {
  const plan = run?.plans.find(({ name }) => name === client.name);
  if (plan === undefined || context.deployment === undefined) return null;
  const problem = sentinelLoginProblem(plan, context.deployment);
  if (problem === null) return null;
  const because = 'a Sentinel answers only clients that have logged in, and only what their user may ask';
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

/** Explains a client that a rollout has locked out. */

import type { RunClient } from '../domain/runResult/runDocument.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, step } from './explanation.ts';

/** Null unless a rollout has given the client a login or a master name that the nodes lack. */
export function lockoutFindings({ run }: RunEvidence, { name, gaps }: RunClient): Finding[] | null {
  const lockout = run?.lockouts.get(name);
  if (!lockout) return null;
  const because = 'each node starts from the config that it has saved';
  return [
    {
      kind: 'refused-writes',
      subject: name,
      title: `${name} cannot write after the rollout: ${lockout}`,
      at: gaps.at(-1)?.[0] ?? 0,
      until: null,
      steps: [step(null, name, 'does not connect to a server again', { because, importance: 'high' })],
      ahead: null,
      toChange: [],
      unknown: [],
    },
  ];
}

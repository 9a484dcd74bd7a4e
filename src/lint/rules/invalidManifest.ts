import { INVALID_MANIFEST_RULE } from '../../util/parsing/problems.ts';
import { hitsFromDiagnostics } from '../hits.ts';
import type { StaticRule } from '../rule.ts';

export const invalidManifest: StaticRule = {
  id: INVALID_MANIFEST_RULE,
  severity: 'error',
  when: 'A manifest has a misspelt or misplaced field, or a value that Kubernetes refuses.',
  costs: 'The object is not created, or the field has no effect.',
  fix: 'Correct the field, and verify it with kubectl apply --dry-run=server.',
  source: 'The types of k8s.io/api 0.37',
  notSimulated: 'depends-on-the-line',
  find: (context) =>
    hitsFromDiagnostics(context, INVALID_MANIFEST_RULE).map(({ code, ...hit }) => ({
      ...hit,
      severity: code === 'may-be-accepted' ? 'warning' : 'error',
    })),
};

/** Manifests whose pods are spread over zones. */
import { readFileSync } from 'node:fs';
import { edited, manifestFile } from './manifests.ts';

const STATEFUL_SET = readFileSync('test/platforms/kubernetes/statefulSet.yaml', 'utf8');
const ZONE = 'topology.kubernetes.io/zone';
const term = (app = 'db') => ({ topologyKey: ZONE, labelSelector: { matchLabels: { app } } });

export const spread = (fields = {}, app = 'db') => ({
  topologySpreadConstraints: [{ ...term(app), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...fields }],
});
export const PREFERRED_SPREAD = spread({ whenUnsatisfiable: 'ScheduleAnyway' });
export const ANTI_AFFINITY = {
  affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term()] } },
};
export const PREFERRED_ANTI_AFFINITY = {
  affinity: {
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term() }],
    },
  },
};

/** The fields of a pod, which then accepts only the zones `z1`, `z2` and so on. */
export function inZones(count, fields = {}) {
  const values = Array.from({ length: count }, (_, index) => `z${index + 1}`);
  const nodeSelectorTerms = [{ matchExpressions: [{ key: ZONE, operator: 'In', values }] }];
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
  return { ...fields, affinity: { ...fields.affinity, nodeAffinity } };
}

export function zonedManifest(pods, fields) {
  const lines = Object.entries(fields).map(([key, value]) => `      ${key}: ${JSON.stringify(value)}\n`);
  const edits = {
    'replicas: 3': `replicas: ${pods}`,
    'shop 20000': 'shop 2000',
    '      initContainers:': `${lines.join('')}      initContainers:`,
  };
  return edited(edits, STATEFUL_SET);
}

export const zonedFile = (pods, fields) => manifestFile(zonedManifest(pods, fields));

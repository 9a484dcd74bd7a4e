/** The faults of a year for pods: a preset's faults of hosts and networks, and those that Kubernetes adds. */
import { memoize } from '../../util/memoize.ts';
import { SECOND_MS } from '../../util/time.ts';
import type { DurationDistribution } from './durationDistributions.ts';
import { lognormal, type YearlyFault } from './yearlyRates.ts';

export const DEFAULT_POD_PRESET = 'kubernetes';

/** The duration of a fault that Kubernetes repairs. How long that takes is simulated. */
export const NO_DURATION: DurationDistribution = { kind: 'uniform', fromMs: 0, toMs: 0 };

const MOVES = 'a production task moves 15 times a year (Verma et al. 2015)';

const ADDED_FAULTS: readonly YearlyFault[] = [
  {
    name: 'deletion',
    about: 'a server’s pod is deleted or preempted, and is replaced at once',
    mishap: 'delete-pod',
    per: 'server',
    perYear: 4,
    length: NO_DURATION,
    source: `no published rate; ${MOVES}, less the drains and rolling updates`,
    basis: 'assumed',
  },
  {
    name: 'late-replacement',
    about: 'a server’s pod is killed without hooks, and its replacement is delayed',
    mishap: 'kill-pod',
    per: 'server',
    perYear: 0.5,
    length: lognormal(60 * SECOND_MS, 1),
    source:
      'no published rate or duration; stands for a slow image pull, a volume that does not attach, or a full cluster',
    basis: 'assumed',
  },
  {
    name: 'drain',
    about: 'a Kubernetes node is drained for maintenance',
    mishap: 'drain',
    per: 'machine',
    perYear: 5,
    length: lognormal(300 * SECOND_MS, 0.5),
    source: 'Ford et al. 2010: 5.1 planned reboots per host; duration assumed',
    basis: 'derived',
  },
];

/** By fault name: what differs on Kubernetes. */
const OVERRIDES: Readonly<Record<string, Partial<YearlyFault>>> = {
  crash: {
    label: 'container-crash',
    about: 'a server’s container crashes or is OOM-killed, and the kubelet restarts it',
    length: NO_DURATION,
  },
  reboot: { about: 'a Kubernetes node goes down unexpectedly and reboots' },
  lost: { label: 'node-loss', about: 'a Kubernetes node fails, and its pods wait until it is replaced' },
  cut: { about: 'the pods of two Kubernetes nodes cannot reach each other' },
  isolated: { about: 'the pods of a Kubernetes node are partitioned from all others' },
  zone: { about: 'the zone, rack or power feed of a Kubernetes node fails' },
  loss: { about: 'a Kubernetes node loses 7 % of its packets' },
  upgrade: {
    label: 'rolling-update',
    about: 'a rolling update replaces all pods',
    perYear: 6,
    length: NO_DURATION,
    source: 'no published rate; one new image or configuration every two months',
    basis: 'assumed',
  },
  all: { about: 'all Kubernetes nodes are down at once, as in a region outage' },
};

/** The faults of a preset, for a deployment of pods. */
export const podPresetOf = memoize((preset: readonly YearlyFault[]): readonly YearlyFault[] => [
  ...preset.map((fault) => ({ ...fault, ...OVERRIDES[fault.name] })),
  ...ADDED_FAULTS,
]);

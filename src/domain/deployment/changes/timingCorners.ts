/** The fastest and the slowest cluster: both ends of the assumed times that the user has not set. */
import type { Deployment } from '../deployment.ts';
import { DEFAULT_KUBERNETES_TIMING } from '../platforms/kubernetes.ts';
import { TIMING_NAMES, timingValuesOf } from './kubernetesTiming.ts';

export interface Corner {
  readonly speed: 'fastest' | 'slowest';
  /** Applies unless the user has chosen one. */
  readonly oldAddress: 'silent' | 'unreachable';
}

/**
 * A fast cluster needs both kinds of old address. Silence delays the Sentinels, while an error lets the replicas reach
 * a new, empty master before the failover.
 */
const CORNERS: readonly Corner[] = [
  { speed: 'fastest', oldAddress: 'silent' },
  { speed: 'fastest', oldAddress: 'unreachable' },
  { speed: 'slowest', oldAddress: 'silent' },
];

const RANGES = [
  { name: 'pod-start', field: 'podStartMs' },
  { name: 'dns-cache', field: 'dnsCacheMs' },
] as const;

function unsetRangesOf({ kubernetes }: Deployment) {
  return RANGES.filter(({ field }) => {
    const { min, max } = DEFAULT_KUBERNETES_TIMING[field];
    return kubernetes?.timing[field].min === min && kubernetes.timing[field].max === max;
  });
}

const hasOldAddress = ({ kubernetes }: Deployment) =>
  (kubernetes?.timing.oldAddress ?? 'either') !== 'either';

/** Empty without pods, and if the user has set both times. */
export function cornersOf(deployment: Deployment): readonly Corner[] {
  if (unsetRangesOf(deployment).length === 0) return [];
  return hasOldAddress(deployment) ? CORNERS.filter(({ oldAddress }) => oldAddress === 'silent') : CORNERS;
}

/** Keeps a value that the user has chosen. */
export function withOldAddress(deployment: Deployment, oldAddress: Corner['oldAddress']): Deployment {
  const { kubernetes } = deployment;
  if (kubernetes === undefined || hasOldAddress(deployment)) return deployment;
  return { ...deployment, kubernetes: { ...kubernetes, timing: { ...kubernetes.timing, oldAddress } } };
}

/** Null leaves the times to the seed. */
export function inCorner(deployment: Deployment, corner: Corner | null): Deployment {
  const { kubernetes } = deployment;
  if (corner === null || kubernetes === undefined) return deployment;
  const timing = { ...kubernetes.timing };
  for (const { field } of unsetRangesOf(deployment)) {
    const ms = timing[field][corner.speed === 'fastest' ? 'min' : 'max'];
    timing[field] = { min: ms, max: ms };
  }
  return withOldAddress({ ...deployment, kubernetes: { ...kubernetes, timing } }, corner.oldAddress);
}

/** The values of `--change` that select the corner, such as `pod-start=700ms`. */
export function cornerChangesOf(deployment: Deployment, corner: Corner): string[] {
  const changed = inCorner(deployment, corner);
  return TIMING_NAMES.flatMap((name) => {
    const [value] = timingValuesOf(changed, name);
    return value === timingValuesOf(deployment, name)[0] ? [] : `${name}=${value}`;
  });
}

/** A fault, check or rule that was tried in all corners. */
export interface CornerOutcome {
  readonly subject: string;
  readonly failsIn: readonly Corner[];
}

export interface TimingDependence {
  /** What fails at this speed, but not at the other. */
  readonly failures: readonly {
    readonly corner: Corner['speed'];
    readonly changes: readonly string[];
    readonly subjects: readonly string[];
  }[];
  /** The commands that show the times of a real cluster. */
  readonly measure: readonly { readonly name: string; readonly command: string }[];
}

function measuringCommands({ kubernetes }: Deployment) {
  const { kind, namespace, pods } = kubernetes!.workloads[0]!;
  // The pods of a Deployment have random names.
  const pod = kind === 'StatefulSet' ? pods[0]!.name : 'POD';
  const scope = namespace === 'default' ? '' : ` -n ${namespace}`;
  return {
    'pod-start': `kubectl get pod ${pod}${scope} -o yaml | grep -E 'creationTime|startedAt'`,
    'dns-cache': "kubectl get cm coredns -n kube-system -o yaml | grep -Ew 'ttl|cache|disable'",
  };
}

/** Null if each subject has the same outcome at both speeds. */
export function timingDependenceOf(
  deployment: Deployment,
  outcomes: readonly CornerOutcome[],
): TimingDependence | null {
  const failures = cornersOf(deployment).flatMap((corner) => {
    const own = outcomes.filter(
      ({ failsIn }) =>
        cornersOf(deployment).find((each) => failsIn.includes(each)) === corner &&
        failsIn.every(({ speed }) => speed === corner.speed),
    );
    const subjects = [...new Set(own.map(({ subject }) => subject))];
    return subjects.length === 0
      ? []
      : { corner: corner.speed, changes: cornerChangesOf(deployment, corner), subjects };
  });
  if (failures.length === 0) return null;
  const commands = measuringCommands(deployment);
  return {
    failures,
    measure: unsetRangesOf(deployment).map(({ name }) => ({ name, command: commands[name] })),
  };
}

/**
 * Detects replicas and Sentinels that cannot reconnect because the password was changed on the master only.
 */
import { logIn, needsNoAuth } from '../../../../models/acl/access.ts';
import type { RedisState } from '../../../../models/redis/index.ts';
import type { SentinelState } from '../../../../models/sentinel/index.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import { formatList } from '../../../util/text/format.ts';
import { type CommandEffects, hasSent } from '../host/commandEffects.ts';
import type { DockerRuntime } from '../host/containers/dockerRuntime.ts';
import type { StepRun } from '../stepRun.ts';
import type { StepFinding } from './errorFindings.ts';

function canLogIn(master: RedisState, password: string): boolean {
  const { config } = master;
  return needsNoAuth(config) || 'limits' in logIn(config, { kind: 'AUTH', user: null, password });
}

/** Returns the replicas and Sentinels whose configured password the master rejects. */
export function findLockedOutNodes(runtime: DockerRuntime): readonly string[] {
  const { redis, sentinels } = runtime.deployment;
  const states = redis.flatMap(({ name }) => {
    const state = runtime.stateOf(name);
    return state === null ? [] : [{ name, state }];
  });
  const masters = states.filter(({ state }) => state.config.replicaof === null);
  const [master] = masters;
  // With several masters, this check cannot tell which master a node belongs to.
  if (master === undefined || masters.length > 1) return [];
  const lockedOutReplicas = states.filter(
    ({ state: { config } }) =>
      config.replicaof !== null && config.masteruser === '' && !canLogIn(master.state, config.masterauth),
  );
  const lockedOutSentinels = sentinels.filter(({ name }) => {
    const process = processOf(runtime.simulation.cluster, name);
    if (process.status === 'down' || process.status === 'booting') return false;
    const { instances, masterIds } = process.state as SentinelState;
    const monitored = instances[masterIds[0]!];
    return monitored != null && monitored.authUser === '' && !canLogIn(master.state, monitored.authPass);
  });
  return [...lockedOutReplicas, ...lockedOutSentinels].map(({ name }) => name);
}

/**
 * Attributes the locked-out nodes in `names` to the last step that ran `CONFIG SET requirepass`. Null if
 * there is no such step or `names` is empty.
 */
export function findLockoutStep(
  runs: readonly StepRun[],
  names: readonly string[],
): { readonly run: StepRun; readonly finding: StepFinding } | null {
  const changesPassword = (record: CommandEffects) => hasSent(record, /^config set\b.*\brequirepass\b/i);
  const run = runs.findLast(({ lineResults }) =>
    lineResults.some(({ records }) => records.some(changesPassword)),
  );
  if (run === undefined || names.length === 0) return null;
  const { line } = run.lineResults.findLast(({ records }) => records.some(changesPassword))!;
  const verb = names.length === 1 ? 'does' : 'do';
  const what = `${formatList(names)} ${verb} not have the new password and cannot authenticate after the next reconnect`;
  return { run, finding: { kind: 'promise', line, what } };
}

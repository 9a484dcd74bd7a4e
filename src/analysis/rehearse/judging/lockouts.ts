/** Who is locked out by a password that was changed in one place, as soon as he has to log in again. */
import { logIn, needsNoAuth } from '../../../../models/acl/access.ts';
import type { RedisState } from '../../../../models/redis/index.ts';
import type { SentinelState } from '../../../../models/sentinel/index.ts';
import type { DockerRuntime } from '../../../experiment/host/containers/site.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import { list } from '../../../util/text/numbers.ts';
import type { StepRun } from '../rehearsal.ts';
import type { Finding } from './errors.ts';

function canLogIn(master: RedisState, password: string): boolean {
  const { config } = master;
  return needsNoAuth(config) || 'limits' in logIn(config, { kind: 'AUTH', user: null, password });
}

/** Those that know a password which their master does not take. */
export function lockedOut(site: DockerRuntime): readonly string[] {
  const { redis, sentinels } = site.deployment;
  const states = redis.flatMap(({ name }) => {
    const state = site.stateOf(name);
    return state === null ? [] : [{ name, state }];
  });
  const masters = states.filter(({ state }) => state.config.replicaof === null);
  const [master] = masters;
  // Of several groups nobody knows here who belongs to whom.
  if (master === undefined || masters.length > 1) return [];
  const replicas = states.filter(
    ({ state: { config } }) =>
      config.replicaof !== null && config.masteruser === '' && !canLogIn(master.state, config.masterauth),
  );
  const watchers = sentinels.filter(({ name }) => {
    const process = processOf(site.play.cluster, name);
    if (process.status === 'down' || process.status === 'booting') return false;
    const { instances, masterIds } = process.state as SentinelState;
    const known = instances[masterIds[0]!];
    return known != null && known.authUser === '' && !canLogIn(master.state, known.authPass);
  });
  return [...replicas, ...watchers].map(({ name }) => name);
}

/** The step that changed the password, and left these behind. */
export function lockoutIn(
  runs: readonly StepRun[],
  names: readonly string[],
): { readonly run: StepRun; readonly finding: Finding } | null {
  const changes = ({ args }: { readonly args: readonly string[] }) =>
    /\bconfig set\b.*\brequirepass\b/i.test(args.join(' '));
  const run = runs.findLast(({ outcomes }) => outcomes.some(({ acts }) => acts.some(changes)));
  if (run === undefined || names.length === 0) return null;
  const { line } = run.outcomes.findLast(({ acts }) => acts.some(changes))!;
  const [lacks, they] = names.length === 1 ? ['does', 'it is'] : ['do', 'they are'];
  const what = `${list(names)} ${lacks} not have the new password: ${they} locked out with the next connection`;
  return { run, finding: { kind: 'promise', line, what } };
}

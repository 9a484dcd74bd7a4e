/** Opens the connections of a user's redis-cli as timeline actions, so that a replay has them. */

import type { CliCall } from '../../../../models/client/redisCli.ts';
import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import { cliOptionsToArgs } from '../../../domain/redis-cli/cliInvocation.ts';
import {
  type CliConnection,
  type CliOutcome,
  type CliResult,
  outcomeOfCall,
  redisCli,
} from '../../../domain/redis-cli/redisCli.ts';
import { DEFAULT_CLI_TIMEOUT_US } from '../../../domain/scenario/actionSyntax.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';

/** In the background, a call that takes longer is left to itself. */
const DETACH_AFTER_US = 100_000;

/** The stdin, terminal and environment of a redis-cli call. */
export interface CliEnvironment {
  readonly stdin: string;
  /** True if stdout is a terminal. */
  readonly tty: boolean;
  readonly env: Readonly<Record<string, string>>;
  readonly version?: ServerVersion | null;
  /** Time until the user presses Ctrl-C. Defaults to one minute. */
  readonly timeoutMs?: number;
  /** Set in the background. Gets a call that is still waiting, which counts as interrupted here. */
  readonly onWaiting?: ((call: CliCall) => void) | undefined;
}

interface CliCaller extends Pick<CliEnvironment, 'onWaiting'> {
  readonly simulation: Simulation;
  readonly at: string;
}

/**
 * Runs `redis-cli` with `args` at the current simulated time, on the node `from` or, if that is undefined, on
 * the Docker host. Simulated time advances for as long as the command takes. No real server is contacted.
 */
export function runRedisCli(
  simulation: Simulation,
  from: string | undefined,
  args: readonly string[],
  { stdin, tty, env, version = null, timeoutMs, onWaiting }: CliEnvironment,
): CliResult {
  const patienceUs = timeoutMs === undefined ? DEFAULT_CLI_TIMEOUT_US : timeoutMs * 1000;
  const run = redisCli(args, { env, version, tty, readInput: () => stdin });
  const caller = { simulation, at: from ?? HOST_NETWORK, onWaiting };
  let step = run.next();
  while (!step.done) step = run.next(connect(caller, step.value, patienceUs));
  return step.value;
}

function connect(caller: CliCaller, connection: CliConnection, patienceUs: number): CliOutcome {
  const { options, durationUs = patienceUs } = connection;
  const { connectTimeoutUs } = options;
  // An action has one time limit, so `-t` gets a connection of its own, without commands.
  if (connectTimeoutUs !== null && connectTimeoutUs < patienceUs) {
    const empty = { options: { ...options, password: null, database: 0 }, words: [], lines: [] };
    const { failure } = send({ ...caller, onWaiting: undefined }, empty, connectTimeoutUs);
    if (failure !== null) return { replies: [], failure: failure === 'interrupted' ? 'timed-out' : failure };
  }
  return send(caller, connection, Math.min(durationUs, patienceUs));
}

/** Advances time until the connection ends. */
function send(
  { simulation, at, onWaiting }: CliCaller,
  { options, words, lines }: CliConnection,
  patienceUs: number,
): CliOutcome {
  const input = lines.map(({ text }) => text).join('\n');
  const invocation = { words: [...cliOptionsToArgs(options), ...words], input, patienceUs };
  const call = simulation.do({ do: 'redis-cli', target: [at], ...invocation })?.call;
  if (call === undefined) throw new RangeError('the run has ended');
  const untilUs = onWaiting === undefined ? Infinity : simulation.nowUs + DETACH_AFTER_US;
  while (call.ended === null && simulation.nowUs < untilUs && simulation.step());
  if (call.ended === null) onWaiting?.(call);
  return outcomeOfCall(call);
}

/** What a command did to the cluster, read from the simulation and not from the command's text. */

import type { CliCall } from '../../../../models/client/redisCli.ts';
import type { Reply } from '../../../../models/commands.ts';
import { commandAsText, replyAsText } from '../../../domain/resp/byteStrings.ts';
import { type Resp2Value, toResp2 } from '../../../domain/resp/respValue.ts';
import { DEFAULT_CLI_TIMEOUT_US } from '../../../domain/scenario/actionSyntax.ts';
import type { ActionName } from '../../../domain/scenario/actionTable.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import type { AppliedAction } from '../../../simulation/run/timeline.ts';
import { currentMastersOf } from './containers/clusterSnapshot.ts';
import type { DockerRuntime } from './containers/dockerRuntime.ts';
import type { RunningContainer } from './containers/runningContainer.ts';

/** A command that redis-cli sent, whether from its arguments, its input or its prompt. */
export interface SentCliCommand {
  readonly words: readonly string[];
  readonly database: number;
  /** Null if none arrived. */
  readonly reply: Resp2Value | null;
}

export interface CommandEffects {
  /** The state when the command started. `masters` maps each master name to its node. */
  readonly atMs: number;
  readonly masters: ReadonlyMap<string, string>;
  /** True if some node was down or paused. */
  readonly isNodeDown: boolean;
  /** The volumes and bind mounts that had servers' data. */
  readonly keptData: readonly string[];
  readonly exchanges: readonly SentCliCommand[];
  /** The error replies, including those to redis-cli's login. */
  readonly errors: readonly string[];
  readonly isUnanswered: boolean;
  /** The nodes that it stopped, paused or cut off. */
  readonly disrupted: readonly string[];
  /** Where the data of removed containers stays. Null unless it removed containers with nodes. */
  readonly leftData: readonly string[] | null;
  /** True if it removed containers, and none of Compose's with a node is left. */
  readonly isCleanUp: boolean;
}

const DISRUPTIONS: readonly ActionName[] = [
  'stop',
  'kill',
  'pause',
  'isolate',
  'crash-container',
  'delete-pod',
  'drain',
  'rollout',
];
/** redis-cli only warns of a password that the server does not need. */
const NEEDLESS_PASSWORD = /without any password configured|no password is set/;

function resp2Of(message: unknown, words: readonly string[]): Resp2Value {
  return toResp2(replyAsText(message as Reply, words));
}

function exchangesOf({ exchanges, order }: CliCall): SentCliCommand[] {
  let { database } = order;
  return exchanges.map(({ words, answers: [answer] }) => {
    const reply = answer === undefined ? null : resp2Of(answer, words);
    if (/^select$/i.test(words[0]!) && reply?.kind !== 'error') database = Number(words[1]);
    return { words: commandAsText(words), database, reply };
  });
}

function errorsIn(value: Resp2Value | null): string[] {
  if (value?.kind === 'array') return value.items.flatMap(errorsIn);
  return value?.kind === 'error' ? [value.text] : [];
}

const WAITING_COMMAND = /^(?:b[lrz]\w+|wait\w*|xread\w*|debug|shutdown)$/i;

/** Whether the user had to interrupt a command that a server answers at once. */
function hangs({ ended, order, exchanges }: CliCall): boolean {
  const [name] = order.commands[0] ?? [];
  const isUnanswered = exchanges.every(({ answers }) => answers.length === 0);
  return (
    ended === 'interrupted' &&
    order.patienceUs === DEFAULT_CLI_TIMEOUT_US &&
    isUnanswered &&
    !WAITING_COMMAND.test(name ?? '')
  );
}

function errorsOf(call: CliCall): string[] {
  const ofLogin = call.greeted.flatMap((reply) => errorsIn(resp2Of(reply, [])));
  return [
    ...ofLogin.filter((text) => !NEEDLESS_PASSWORD.test(text)),
    ...exchangesOf(call).flatMap(({ reply }) => errorsIn(reply)),
  ];
}

/** A timeline's `command` is how a signal ends a server in a pod. */
const disruptedBy = ({ verb, groups }: AppliedAction): readonly string[] =>
  DISRUPTIONS.includes(verb.do) || verb.do === 'command' ? groups.flat() : [];

/** Call it as a command starts, and its result when the command has ended. */
export function observeEffects(
  runtime: DockerRuntime,
  isRunByHand: (container: RunningContainer) => boolean,
): () => CommandEffects {
  const { cluster, timeline } = runtime.simulation;
  const { redis, sentinels } = runtime.deployment;
  const before = {
    atMs: runtime.nowMs,
    masters: currentMastersOf(runtime),
    isNodeDown: [...redis, ...sentinels].some(({ name }) =>
      ['down', 'stopped'].includes(processOf(cluster, name).status),
    ),
    keptData: runtime.keptData(),
  };
  const [actionCount, stopCount, removalCount] = [
    timeline.appliedCount,
    runtime.stopped.length,
    runtime.removalCount,
  ];
  return () => {
    const actions = timeline.appliedAfter(actionCount);
    const calls = actions.flatMap(({ result }) => result.call ?? []);
    const removed = runtime.containers.filter(({ nodes, state }) => nodes.length > 0 && state.isRemoved);
    const hasRemoved = runtime.removalCount > removalCount && removed.length > 0;
    return {
      ...before,
      exchanges: calls.flatMap(exchangesOf),
      isUnanswered: calls.some(hangs),
      errors: calls.flatMap(errorsOf),
      disrupted: [...new Set([...runtime.stopped.slice(stopCount), ...actions.flatMap(disruptedBy)])],
      leftData: hasRemoved ? runtime.keptData(removed) : null,
      isCleanUp:
        hasRemoved &&
        runtime.containers.every(
          (each) => each.nodes.length === 0 || each.state.isRemoved || isRunByHand(each),
        ),
    };
  };
}

/** Whether a command sent a Redis command that, with its arguments, matches the pattern. */
export function hasSent({ exchanges }: CommandEffects, pattern: RegExp): boolean {
  return exchanges.some(({ words }) => pattern.test(words.join(' ')));
}

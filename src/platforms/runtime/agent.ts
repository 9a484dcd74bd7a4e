/** The process that sends the queries of a container's scripts over the simulated network. */

import {
  type CliCall,
  type CliEnd,
  callCli,
  onCliConnected,
  onCliReply,
} from '../../../models/client/redisCli.ts';
import type { Behaviour, ConnectionId, Host } from '../../../models/process.ts';
import { outcomeOfCall } from '../../domain/redis-cli/redisCli.ts';
import { commandAsBytes } from '../../domain/resp/byteStrings.ts';
import type { WorldHost } from '../../engine/worldHost.ts';
import type { ScriptAnswer, ScriptRequest } from '../containers/scriptSteps.ts';
import { RUNTIME } from './containerRuntime.ts';
import type { RuntimeTimer } from './runtimeState.ts';

type QueryRequest = Extract<ScriptRequest, { do: 'query' }>;
type QueryFailure = Extract<ScriptAnswer, { kind: 'replies' }>['failure'];

interface PendingQuery {
  readonly script: number;
  readonly step: number;
  readonly call: CliCall;
  /** Infinite once the connection stands. */
  connectByUs: number;
}

export interface AgentState {
  queries: PendingQuery[];
}

const NEVER = Number.POSITIVE_INFINITY;

const FAILURES: Readonly<Record<CliEnd, QueryFailure>> = {
  done: null,
  interrupted: 'timed-out',
  'timed-out': 'timed-out',
  refused: 'refused',
  unreachable: 'unreachable',
  unresolvable: 'unresolvable',
  closed: 'closed',
  reset: 'closed',
};

const dueUs = ({ call, connectByUs }: PendingQuery) => Math.min(call.giveUpUs, connectByUs);

/** Hands the finished queries to the runtime, and waits for the next time-out. */
function settle(state: AgentState, host: Host): void {
  for (const { script, step, call } of state.queries) {
    if (call.ended === null) continue;
    const { replies } = outcomeOfCall(call);
    const answer: ScriptAnswer = { kind: 'replies', replies, failure: FAILURES[call.ended] };
    (host as WorldHost).notify(RUNTIME, { kind: 'resume', script, step, answer } satisfies RuntimeTimer);
  }
  state.queries = state.queries.filter(({ call }) => call.ended === null);
  host.wakeAt(Math.min(...state.queries.map(dueUs)));
}

/** @param request has a numeric host */
export function sendQuery(
  state: AgentState,
  host: Host,
  script: number,
  step: number,
  request: QueryRequest,
): void {
  const call = callCli(host, {
    host: request.host,
    port: request.port,
    transport: request.transport,
    user: null,
    password: null,
    database: 0,
    commands: request.commands.map(commandAsBytes),
    repeat: 1,
    intervalUs: 0,
    patienceUs: request.timeoutUs ?? NEVER,
  });
  state.queries.push({ script, step, call, connectByUs: host.nowUs + (request.connectTimeoutUs ?? NEVER) });
  settle(state, host);
}

/** Closes the connection of a script that no longer waits. */
export function cancelQuery(state: AgentState, host: Host, script: number): void {
  for (const query of state.queries) if (query.script === script) host.close(query.call.connection!);
  state.queries = state.queries.filter((query) => query.script !== script);
}

function onQuery(
  state: AgentState,
  host: Host,
  connection: ConnectionId,
  act: (query: PendingQuery) => void,
): void {
  const query = state.queries.find(({ call }) => call.connection === connection);
  if (query === undefined) return;
  act(query);
  settle(state, host);
}

function onEnd(state: AgentState, host: Host, connection: ConnectionId, reason: CliEnd): void {
  onQuery(state, host, connection, ({ call }) => {
    call.ended = reason;
  });
}

export const agentBehaviour: Behaviour<null, AgentState, null> = {
  format: () => null,
  boot: () => ({ queries: [] }),
  accepted() {},
  connected: (state, host, connection) =>
    onQuery(state, host, connection, (query) => {
      query.connectByUs = NEVER;
      onCliConnected(query.call, host);
    }),
  failed: onEnd,
  closed: onEnd,
  receive: (state, host, connection, message) =>
    onQuery(state, host, connection, ({ call }) => onCliReply(call, host, message)),
  wake(state, host) {
    for (const { call } of state.queries.filter((query) => dueUs(query) <= host.nowUs)) {
      call.ended = 'timed-out';
      host.close(call.connection!);
    }
    settle(state, host);
  },
  resumed() {},
  signal() {},
  powerLoss() {},
};

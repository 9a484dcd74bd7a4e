/**
 * Simulates a human operator at a node's command line, who sends commands over the loopback interface or runs
 * redis-cli, and records the replies.
 */

import type { Reply, Request } from '../commands.ts';
import { LOOPBACK } from '../network/address.ts';
import type { Behaviour, ConnectionId, Host } from '../process.ts';
import { requestWords } from '../requestWords.ts';
import { authenticate } from './authenticate.ts';
import {
  type CliCall,
  type CliEnd,
  type CliRequest,
  callCli,
  cliDueUs,
  onCliConnected,
  onCliReply,
  wakeCli,
} from './redisCli.ts';

/** Replies that take longer than this are discarded. */
const REPLY_WAIT_US = 1_000_000;

/** A command that comes this soon after a change of passwords is sent in the same session. */
const SESSION_US = 100_000;

export interface OperatorSpec {
  readonly port: number;
  /** Null for the default user. */
  readonly user: string | null;
  readonly password: string | null;
}

/** A batch of commands sent over one connection. */
export interface OperatorJob {
  readonly connection: ConnectionId;
  readonly sentUs: number;
  readonly expected: number;
  /** Set if it may end the operator's own login, or follows such a job on its connection. */
  readonly keepsSession?: boolean;
  skipReplies: number;
  /** The replies in order; fewer than `expected` while some are missing. */
  readonly replies: Reply[];
}

/**
 * All command batches of an operator, with their replies. Stored on the process's simulated disk, so that it
 * survives a restart of the machine.
 */
export type OperatorJobLog = OperatorJob[];

export interface OperatorState {
  readonly port: number;
  user: string | null;
  password: string | null;
  readonly jobs: OperatorJobLog;
  /** The redis-cli calls that are still running. */
  readonly calls: CliCall[];
}

const changesPasswords = (request: Request): boolean =>
  /^(?:acl setuser|config set .*requirepass) /i.test(requestWords(request).join(' '));

const isOpen = ({ replies, expected }: OperatorJob): boolean => replies.length < expected;

/** Sends commands to the operator's node over loopback. Returns the index of the new job in `state.jobs`. */
export function sendOperatorCommands(state: OperatorState, host: Host, requests: readonly Request[]): number {
  const last = state.jobs.at(-1);
  const sharesSession = last?.keepsSession === true && isOpen(last) && host.nowUs - last.sentUs < SESSION_US;
  const connection = sharesSession ? last.connection : host.connect(LOOPBACK, state.port);
  const skipReplies = sharesSession ? 0 : authenticate(host, connection, state.password, state.user);
  for (const request of requests) host.send(connection, request);
  const jobCount = state.jobs.push({
    connection,
    sentUs: host.nowUs,
    expected: requests.length,
    keepsSession: sharesSession || requests.some(changesPasswords),
    skipReplies,
    replies: [],
  });
  return jobCount - 1;
}

/** Runs redis-cli on the operator's machine. */
export function runCli(state: OperatorState, host: Host, request: CliRequest): CliCall {
  const call = callCli(host, request);
  if (call.ended === null) state.calls.push(call);
  updateCalls(state, host);
  return call;
}

function findCall({ calls }: OperatorState, connection: ConnectionId): CliCall | undefined {
  return calls.find((call) => call.connection === connection);
}

/** Removes finished redis-cli calls and schedules a wake-up for the others. */
function updateCalls({ calls }: OperatorState, host: Host): void {
  for (let i = calls.length - 1; i >= 0; i--) if (calls[i]!.ended !== null) calls.splice(i, 1);
  host.wakeAt(Math.min(...calls.map(cliDueUs)));
}

function endCall(state: OperatorState, host: Host, connection: ConnectionId, reason: CliEnd): void {
  const call = findCall(state, connection);
  if (call === undefined) return;
  call.ended ??= reason;
  updateCalls(state, host);
}

export const operatorBehaviour: Behaviour<OperatorSpec, OperatorState, OperatorJobLog> = {
  format: () => [],
  boot: ({ port, user, password }, jobs) => ({ port, user, password, jobs, calls: [] }),
  accepted() {},
  connected(state, host, connection) {
    const call = findCall(state, connection);
    if (call === undefined) return;
    onCliConnected(call, host);
    updateCalls(state, host);
  },
  failed: endCall,
  closed: endCall,
  receive(state, host, connection, message) {
    const call = findCall(state, connection);
    if (call !== undefined) {
      onCliReply(call, host, message);
      updateCalls(state, host);
      return;
    }
    const [job, next] = state.jobs.filter((each) => each.connection === connection && isOpen(each));
    if (job === undefined) return;
    if (job.skipReplies > 0) {
      job.skipReplies--;
      return;
    }
    if (host.nowUs - job.sentUs <= REPLY_WAIT_US) job.replies.push(message as Reply);
    if (!isOpen(job) && next === undefined) host.close(connection);
  },
  wake(state, host) {
    for (const call of state.calls) wakeCli(call, host);
    updateCalls(state, host);
  },
  resumed() {},
  signal() {},
  powerLoss() {},
};

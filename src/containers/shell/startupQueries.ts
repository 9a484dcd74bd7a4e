/** Answers the queries of a start script from the servers that have started so far. */
import { logIn, needsNoAuth } from '../../../models/acl/access.ts';
import { errorReply, OK, PONG, type Reply } from '../../../models/commands.ts';
import { formatCliReply } from '../../domain/redis-cli/replyText.ts';
import type { Container } from '../container.ts';
import type { RunningServer } from './runningServer.ts';
import type { Query, QueryOutcome } from './scriptHost.ts';
import { replyOf } from './serverReplies.ts';
import type { ContainerState, StartupScheduler } from './startupScheduler.ts';

/** The start script that opens a connection: its container and its execution state. */
export interface ScriptClient {
  readonly container: Container;
  readonly scheduler: StartupScheduler;
  readonly state: ContainerState;
  /**
   * Whether the caller is a background job. The first start runs such a job before the rest of the script, so
   * the server that it connects to may not have started yet.
   */
  readonly isInBackground: boolean;
}

/** The reply that any healthy server eventually gives; used if the actual server is not known. */
function genericReply([name = '']: readonly string[]): Reply {
  if (/^ping$/i.test(name)) return PONG;
  return /^info$/i.test(name) ? { kind: 'bulk', text: 'role:master\r\nloading:0\r\n' } : OK;
}

const NOAUTH = errorReply('NOAUTH Authentication required.');

function repliesOf(server: RunningServer, { commands }: Query, scheduler: StartupScheduler): Reply[] {
  let isAuthenticated = needsNoAuth(server.config);
  return commands.map((words) => {
    if (!/^auth$/i.test(words[0]!)) return isAuthenticated ? replyOf(server, words, scheduler) : NOAUTH;
    const user = words.length > 2 ? words[1]! : null;
    const answer = logIn(server.config, { kind: 'AUTH', user, password: words.at(-1)! });
    isAuthenticated ||= !('refusal' in answer);
    return 'refusal' in answer ? answer.refusal : OK;
  });
}

/** Null if the script has repeated the query so often that it would do so forever. */
export async function answerStartupQuery(query: Query, client: ScriptClient): Promise<QueryOutcome | null> {
  const { container, scheduler, state } = client;
  const { host, port, commands } = query;
  state.hasUsedCli ||= commands.length > 0;
  const target = await scheduler.connect(container, host, port);
  if (target === null || (!('config' in target) && client.isInBackground && target.why !== 'unknown')) {
    return { replies: commands.map(genericReply), failure: null };
  }
  if (!('config' in target)) {
    state.lastQuery = target;
    const isUnknown = target.why === 'unknown' || target.why === 'not-started';
    const failure = isUnknown ? 'unresolvable' : 'refused';
    return scheduler.shouldGiveUp(state, host, port) ? null : { replies: [], failure };
  }
  const replies = repliesOf(target, query, scheduler);
  if (replies.length === 0) return { replies, failure: null };
  const [detail = ''] = formatCliReply(replies.at(-1)!, commands.at(-1)!, 'raw').trim().split('\n');
  state.lastQuery = { host, port, container: target.container.placement.name, why: 'answers', detail };
  return scheduler.shouldGiveUp(state, host, port) ? null : { replies, failure: null };
}

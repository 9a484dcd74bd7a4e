/** Sends the queries of a start script to the servers that have started so far, and keeps what they change. */

import { PONG, type Reply } from '../../../../models/commands.ts';
import { notSimulated, unsimulatedIn } from '../../../../models/connection/notSimulated.ts';
import type { SentinelConfig } from '../../../../models/sentinel/config.ts';
import { applyConfigChanges } from '../../../domain/deployment/config/configChanges.ts';
import { outcomeOfCall } from '../../../domain/redis-cli/redisCli.ts';
import { formatCliReply } from '../../../domain/redis-cli/replyText.ts';
import { shownOutput } from '../../../domain/shown/shownOutput.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import type { Container, SkippedCall } from '../container.ts';
import type { QueryOutcome, ScriptQuery } from '../shell/scriptHost.ts';
import { type RunningServer, rewriteConfigFile } from './runningServer.ts';
import type { StartingContainer, StartupScheduler } from './startupScheduler.ts';
import type { ServerView } from './startupWorld.ts';

/** The start script that opens a connection. */
export interface ScriptClient {
  readonly container: Container;
  readonly scheduler: StartupScheduler;
  readonly state: StartingContainer;
  skip(call: SkippedCall): void;
  /** A server of the script's own container has shut down. */
  onShutdown(server: RunningServer): void;
}

/** A run starts from the configuration, so the effects of these commands do not reach it. */
const NOT_CARRIED =
  /^(?:failover|debug (?!sleep|object|jmap)\S+|client pause|function (?:load|restore)|script load|module load\w*|sentinel (?:failover|debug|simulate-failure))\b/i;

/** The address of a new master is kept as it was typed: in a run, its name may lead to another address. */
function withTypedHosts(config: SentinelConfig, { commands }: ScriptQuery): SentinelConfig {
  const masters = config.masters.map((master) => {
    const typed = commands.findLast(([, verb = '', name]) => /^monitor$/i.test(verb) && name === master.name);
    return { ...master, host: typed?.[3] ?? master.host };
  });
  return { ...config, masters };
}

function keepChanges(
  server: RunningServer,
  before: ServerView,
  after: ServerView,
  query: ScriptQuery,
  { container, state, skip }: ScriptClient,
): void {
  if (after.keys > before.keys)
    skip({ reason: 'it writes keys, which simulated runs start without', query: 'minor' });
  const config = 'masters' in after.config ? withTypedHosts(after.config, query) : after.config;
  if (JSON.stringify(before.config) !== JSON.stringify(after.config)) {
    server.sent = {
      before: server.sent?.before ?? server.config,
      senders: [...new Set([...(server.sent?.senders ?? []), container.placement.name])],
      isSaved: false,
    };
    Object.assign(server, { config: applyConfigChanges(server.config, before.config, config) });
  }
  if (server.sent === undefined || after.saved === before.saved) return;
  server.sent.isSaved = true;
  if (state.servers.includes(server)) rewriteConfigFile(server, container.files);
}

function exchange(server: RunningServer, query: ScriptQuery, client: ScriptClient): QueryOutcome {
  const { container, scheduler, state, skip } = client;
  const world = scheduler.world();
  const before = world.viewOf(server);
  const call = world.send(container, query);
  const { exchanges, ended } = call;
  const after = world.viewOf(server);
  const { replies } = outcomeOfCall(call);
  const report = (name: string) =>
    skip({ reason: `it sends ${name}, which is not simulated at the first start`, query: 'major' });
  for (const { words, answers } of exchanges) {
    const [reply] = answers as Reply[];
    const name = reply?.kind === 'error' ? unsimulatedIn(reply) : NOT_CARRIED.exec(words.join(' '))?.[0];
    if (name != null) report(name.toUpperCase());
  }
  if (before !== null && after !== null && !scheduler.isFinished)
    keepChanges(server, before, after, query, client);
  if (before !== null && after === null) {
    if (state.servers.includes(server)) client.onShutdown(server);
    else report('SHUTDOWN to another container');
  }
  if (ended === 'interrupted' && query.timeoutUs === null) report('a command that keeps waiting');
  if (ended === 'done') return { replies, failure: null };
  if (ended === 'interrupted') return { replies, failure: 'timed-out' };
  return { replies, failure: exchanges.length === 0 ? 'refused' : 'closed' };
}

/** The start of a reply, as far as it is a known error or a word of the protocol. */
function statusOf(reply: string): string {
  const [status = OMITTED] = /^(?:PONG|OK|ERR|DENIED|LOADING|master|slave)\b/.exec(reply.trim()) ?? [];
  return shownOutput(reply) || status;
}

/** A host outside the simulation is assumed to be up, so that a script which waits for it goes on. */
function answerOutside({ host, port, commands }: ScriptQuery, { skip }: ScriptClient): QueryOutcome {
  const isPing = ([name = '']: readonly string[]) => /^ping$/i.test(name);
  const asks = commands.some((words) => !isPing(words) && !/^auth$/i.test(words[0]!));
  const subject = `${host}:${port}, which is not simulated`;
  skip(
    asks
      ? { reason: `it queries ${subject}`, query: 'major' }
      : { reason: `it waits for ${subject} and is assumed to be up`, query: 'minor' },
  );
  return { replies: commands.map((words) => (isPing(words) ? PONG : notSimulated(host))), failure: null };
}

export function answerStartupQuery(query: ScriptQuery, client: ScriptClient): QueryOutcome {
  const { container, scheduler, state } = client;
  const { host, port, commands } = query;
  state.hasUsedCli ||= commands.length > 0;
  const target = scheduler.connect(container, host, port);
  if (target !== null && !('config' in target)) {
    state.lastQuery = target;
    const isUnknown = target.why === 'unknown' || target.why === 'not-started';
    return { replies: [], failure: isUnknown ? 'unresolvable' : 'refused' };
  }
  if (target !== null && commands.length === 0) return { replies: [], failure: null };
  const outcome = target === null ? answerOutside(query, client) : exchange(target, query, client);
  const last = outcome.replies.at(-1);
  if (last !== undefined) {
    const words = commands[outcome.replies.length - 1] ?? [];
    const detail = statusOf(formatCliReply(last, words));
    const name = target?.container.placement.name ?? null;
    state.lastQuery = { host, port, container: name, why: 'answers', detail };
  }
  return outcome;
}

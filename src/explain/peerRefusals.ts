/** Finds the Sentinels that do not answer a peer's question about the master, because of their configuration. */
import type { SentinelNode } from '../domain/deployment/deployment.ts';
import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import { peerRefusal } from '../lint/aclRights.ts';
import { formatList } from '../util/text/format.ts';
import { actionMentions } from './eventContext.ts';
import type { RunEvidence } from './evidence.ts';

/** The Sentinels of the deployment. Empty if a command in the run may have changed their users or passwords. */
function sentinelsAsConfigured({ context, document }: RunEvidence): readonly SentinelNode[] {
  const changesLogins = document.actions.some(({ args }) =>
    args.flat().some((word) => /^(?:setuser|deluser|sentinel-(?:user|pass))$/i.test(String(word))),
  );
  return changesLogins ? [] : (context.deployment?.sentinels ?? []);
}

interface PeerRefusals {
  readonly names: readonly string[];
  /** One clause for each kind of refusal. */
  readonly clauses: readonly string[];
}

/** Which of `peers` refuse `node`. A peer that was down or cut off is not said to have refused. */
export function peerRefusalsOf(evidence: RunEvidence, node: string, peers: readonly string[]): PeerRefusals {
  const sentinels = sentinelsAsConfigured(evidence);
  const asker = sentinels.find(({ name }) => name === node);
  const refusing = (kind: 'login' | 'rights') =>
    sentinels
      .filter(
        ({ name }) =>
          peers.includes(name) &&
          !evidence.document.actions.some((action) => isFault(action) && actionMentions(action, name)),
      )
      .filter((peer) => asker !== undefined && peerRefusal(asker, peer) === kind)
      .map(({ name }) => name);
  const [byLogin, byRights] = [refusing('login'), refusing('rights')];
  const clause = (names: readonly string[], text: string) =>
    names.length === 0 ? [] : [`${formatList(names)} ${text}`];
  return {
    names: [...byLogin, ...byRights],
    clauses: [
      ...clause(byLogin, 'rejected its login'),
      ...clause(byRights, 'refused its SENTINEL is-master-down-by-addr with NOPERM'),
    ],
  };
}

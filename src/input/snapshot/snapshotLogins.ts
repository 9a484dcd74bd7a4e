/** Restores the passwords of a snapshot, whose config files have none, where they keep a server from replicating. */
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { LiveSnapshot } from '../../domain/liveState/snapshot.ts';

/**
 * Applies only if every server requires the same password and one has no `masterauth` at all. Any other mismatch
 * may be a second password of the ACL, which a snapshot does not show. Passwords added to the files take precedence.
 */
export function withSnapshotLogins(draft: DeploymentDraft, { files, nodes }: LiveSnapshot): DeploymentDraft {
  const reported = draft.redis.map(({ node }) => {
    const file = files.find(({ name }) => name === node.name);
    return nodes.find(({ name }) => name === file?.node)?.config;
  });
  const password = reported[0]?.requirepass;
  const isLockedOut = reported.map((config) => config?.masterauth === '');
  const isEdited = draft.redis.some(({ node: { config } }) => config.requirepass || config.masterauth);
  if (
    !password ||
    isEdited ||
    !isLockedOut.includes(true) ||
    reported.some((config) => config?.requirepass !== password)
  )
    return draft;
  return {
    ...draft,
    redis: draft.redis.map(({ node, places }, index) => {
      const config = {
        ...node.config,
        requirepass: password,
        masterauth: isLockedOut[index] ? '' : password,
      };
      return { node: { ...node, config }, places };
    }),
    sentinels: draft.sentinels.map(({ node, places }) => {
      const masters = node.config.masters.map((master) => ({ ...master, authPass: password }));
      return { node: { ...node, config: { ...node.config, masters } }, places };
    }),
  };
}

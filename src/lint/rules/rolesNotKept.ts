import { ENTRY_POINT_CAVEAT } from '../../domain/deployment/versions/addedModules.ts';
import { entryPointOf } from '../../domain/deployment/versions/entryPointTable.ts';
import { configPersistenceOf, type RewriteLoss } from '../configPersistence.ts';
import { nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

const LOSS_DESCRIPTIONS: Readonly<Record<RewriteLoss, string>> = {
  'no-file': 'Redis has no config file in which to persist its role',
  'command-line': 'The role is set on the command line, so a restart undoes a failover',
  'written-anew': 'Every start resets the role',
  'read-only': 'Redis cannot persist its role, because its config file is mounted read-only',
  'mounted-alone': 'Redis cannot persist its role, because its config file is a single-file bind mount',
  'not-owned': 'Redis cannot persist its role, because its config file belongs to another user',
  'closed-folder': 'Redis cannot persist its role, because it cannot write to the folder of its config file',
};

const FIX = "Keep each server's config in a writable volume, and copy it there on first start only.";

export const rolesNotKept: SimulatedRule = {
  id: 'roles-not-kept',
  outcome: 'data-lost',
  severity: 'warning',
  when: 'A server cannot persist its role, so a restart restores the initial one.',
  costs:
    "Restarting a promoted replica causes write downtime. Restarting all servers restores the initial master's stale data.",
  fix: FIX,
  repairs: ['server-config-volumes'],
  source: 'sentinelSendSlaveOf, configRewriteCommand; R-LOSS-14',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { master, replicas } = group;
      if (replicas.length === 0) return [];
      // Skip replicas without `replicaof` in their config: they restart as masters, which is the right role
      // after a promotion.
      const configuredReplicas = replicas.filter(({ node }) => node.config.replicaof !== null);
      const lossy = [...configuredReplicas, master]
        .filter((server) => !context.draft.unread?.includes(nameOf(server)))
        .map((server) => ({ server, ...configPersistenceOf(context, server) }))
        .filter(({ loss }) => loss !== null);
      const [first] = lossy;
      if (first === undefined) return [];
      const why = LOSS_DESCRIPTIONS[first.loss!];
      const effect =
        first.server === master
          ? `After a failover, ${nameOf(master)} restarts as a second master`
          : `A promoted replica that restarts replicates from ${nameOf(master)} again`;
      // The start scripts of Bitnami images rewrite the role on every start, whatever is mounted.
      const isBitnami = context.compose?.origins.get(nameOf(first.server))?.image.vendor === 'bitnami';
      const caveat =
        entryPointOf(first.server.node.server).modules.length > 0 ? ` ${ENTRY_POINT_CAVEAT}` : '';
      const fix = { fix: `${isBitnami ? 'Switch to the official image. ' : ''}${FIX}${caveat}` };
      const fault = { outage: 'new-master-restarts', group } as const;
      return [{ at: first.at, message: `${why}.`, detail: `${effect}.`, ...fix, fault }];
    }),
};

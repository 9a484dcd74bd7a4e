import { configPersistenceOf, type RewriteLoss } from '../configPersistence.ts';
import { nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

const LOSS_DESCRIPTIONS: Readonly<Record<RewriteLoss, string>> = {
  'no-file': 'There is no configuration file in which Redis could note a new role',
  'command-line': 'The role stands in the command',
  'written-anew': 'Each start gives the first role again',
  'read-only': 'Redis cannot note a new role in a file that is mounted read-only',
  'mounted-alone': 'Redis cannot note a new role in a file that is mounted alone',
  'not-owned': 'The file belongs to another user than redis, who cannot note a new role there',
};

const FIX = 'A folder with the configuration file for each node, copied there at the first start only.';

export const rolesNotKept: SimulatedRule = {
  id: 'roles-not-kept',
  severity: 'warning',
  when: 'A node that restarts takes its first role: it stands on the command line, in the environment, or in a file that Redis cannot rewrite.',
  costs:
    'A promoted replica that restarts follows the first master again, and nobody can write until the Sentinels have found out. When all restart, the data of the first master wins, however old.',
  fix: FIX,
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
          ? `${nameOf(master)} comes back as a second master after each failover`
          : `a replica that was promoted follows ${nameOf(master)} again after a restart`;
      // The start scripts of Bitnami images rewrite the role on every start, whatever is mounted.
      const isBitnami = context.compose?.origins.get(nameOf(first.server))?.image.flavour === 'bitnami';
      const fix = isBitnami ? { fix: `The official image. ${FIX}` } : {};
      const fault = { outage: 'new-master-restarts', group } as const;
      return [{ at: first.at, message: `${why}: ${effect}.`, ...fix, fault }];
    }),
};

import { keptBy, type Loss } from '../rewriting.ts';
import type { PlayedRule } from '../rule.ts';
import { nameOf } from '../site.ts';

const WHY: Readonly<Record<Loss, string>> = {
  'no-file': 'There is no configuration file in which Redis could note a new role',
  'command-line': 'The role stands in the command',
  'written-anew': 'Each start gives the first role again',
  'read-only': 'Redis cannot note a new role in a file that is mounted read-only',
  'mounted-alone': 'Redis cannot note a new role in a file that is mounted alone',
  'not-owned': 'The file belongs to another user than redis, who cannot note a new role there',
};

const MEND = 'A folder with the configuration file for each node, copied there at the first start only.';

export const rolesNotKept: PlayedRule = {
  id: 'roles-not-kept',
  severity: 'warning',
  when: 'A node that restarts takes its first role: it stands on the command line, in the environment, or in a file that Redis cannot rewrite.',
  costs:
    'A promoted replica that restarts follows the first master again, and nobody can write until the Sentinels have found out. When all restart, the data of the first master wins, however old.',
  mend: MEND,
  source: 'sentinelSendSlaveOf, configRewriteCommand; R-LOSS-14',
  find: (site) =>
    site.groups.flatMap((group) => {
      const { master, replicas } = group;
      if (replicas.length === 0) return [];
      // Who follows by an order of the Sentinels alone starts as a master, which it is once it is promoted.
      const told = replicas.filter(({ node }) => node.config.replicaof !== null);
      const lossy = [...told, master]
        .filter((server) => !site.draft.unread?.includes(nameOf(server)))
        .map((server) => ({ server, ...keptBy(site, server) }))
        .filter(({ loss }) => loss !== null);
      const [first] = lossy;
      if (first === undefined) return [];
      const why = WHY[first.loss!];
      const then =
        first.server === master
          ? `${nameOf(master)} comes back as a second master after each failover`
          : `a replica that was promoted follows ${nameOf(master)} again after a restart`;
      // The scripts of bitnami's images write the role at each start, whatever is mounted.
      const isOfBitnami = site.compose?.origins.get(nameOf(first.server))?.image.flavour === 'bitnami';
      const mend = isOfBitnami ? { mend: `The official image. ${MEND}` } : {};
      const fault = { outage: 'new-master-restarts', group } as const;
      return [{ at: first.at, message: `${why}: ${then}.`, ...mend, fault }];
    }),
};

import { BUNDLED } from '../../domain/deployment/versions/addedModules.ts';
import { formatList } from '../../util/text/format.ts';
import { configPersistenceOf } from '../configPersistence.ts';
import {
  directivePosition,
  type LintContext,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from '../lintContext.ts';
import { whenModuleRepeats } from '../repeatedModules.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

function findInGroup(context: LintContext, group: ReplicationGroup): SimulatedHit[] {
  const failing = serversOf(group).filter((server) => whenModuleRepeats(context, server) === 'now');
  const canFailOver = group.monitors.length > 0 && group.replicas.length > 0;
  const servers =
    failing.length > 0 || !canFailOver
      ? failing
      : serversOf(group).filter((server) => whenModuleRepeats(context, server));
  const [first] = servers;
  if (first === undefined) return [];
  const isBundled = first.node.addedModules![0] === BUNDLED;
  const isInPod = context.draft.kubernetes !== undefined;
  const source = isBundled ? 'The entry point of the Redis 8 image adds' : 'The command line has';
  const names = formatList(servers.map(nameOf));
  const bypass = isInPod ? 'command: [redis-server]' : 'entrypoint: [] and user: redis';
  const common = {
    at: directivePosition(first, 'loadmodule'),
    ...(isBundled && {
      remark: `Or bypass the entry point with ${bypass}, and load the modules that you need in the config file.`,
    }),
  };
  if (failing.length > 0) {
    const message = `${source} --loadmodule for a module that the config file loads too, so ${names} cannot start.`;
    return [{ ...common, message, fault: null }];
  }
  const dependsOnHost = servers.every((server) => configPersistenceOf(context, server).loss === 'not-owned');
  return [
    {
      ...common,
      message: `${source} --loadmodule, which a failover saves in the config file${dependsOnHost ? ' if that is writable, as on Docker Desktop' : ''}.`,
      detail: `No module can be loaded twice, so ${names} cannot start again.`,
      fault: {
        outage: 'restart-after-rewrite',
        group,
        nodes: servers.map(nameOf),
        nextMasterCandidates: group.replicas.map(nameOf),
      },
      ...(dependsOnHost && { severity: 'warning' }),
      ...(isInPod && { needsProof: true }),
    },
  ];
}

export const moduleLoadedTwice: SimulatedRule = {
  id: 'module-loaded-twice',
  outcome: 'writes-stop',
  severity: 'error',
  when: 'A server with a writable config file gets --loadmodule, as from the entry point of every Redis 8 image.',
  costs: 'After a failover, no server starts again.',
  fix: 'Load modules only in the config file.',
  repairs: ['remove-saved-modules'],
  source: 'rewriteConfigLoadmoduleOption; docker-entrypoint.sh of the official image',
  find: (context) => context.groups.flatMap((group) => findInGroup(context, group)),
};

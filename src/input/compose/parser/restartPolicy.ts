/** Reads the restart policy of a service. */
import { child, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import type { RestartPolicy } from '../composeProject.ts';
import { isForSwarm } from './swarm.ts';
import { textOf } from './yamlNodes.ts';

/** Maps the spellings in compose files to Docker's policy names. */
const POLICY_NAMES: ReadonlyMap<string, RestartPolicy['name']> = new Map([
  ['on-failure', 'on-failure'],
  ['unless-stopped', 'unless-stopped'],
  ['always', 'always'],
  ['any', 'always'],
]);

/**
 * Reads `deploy.restart_policy` if present, as Docker Compose does, and otherwise `restart` (such as
 * `on-failure:5`). A swarm ignores `restart` and by default replaces every container that exits.
 */
export function readRestartPolicy(service: YamlMapping): RestartPolicy {
  const deploy = child(child(service, 'deploy'), 'restart_policy');
  const isSwarm = isForSwarm(service);
  const [condition = '', retries = ''] =
    deploy === undefined && !isSwarm
      ? textOf(child(service, 'restart')).split(':')
      : [textOf(child(deploy, 'condition')), textOf(child(deploy, 'max_attempts'))];
  const fallback = condition === '' && isSwarm ? 'always' : 'no';
  return { name: POLICY_NAMES.get(condition) ?? fallback, retriesMax: Number.parseInt(retries, 10) || 0 };
}

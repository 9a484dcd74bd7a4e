/** Who starts a container again that has ended by itself. */
import { child, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import type { RestartPolicy } from '../project.ts';
import { textOf } from './nodes.ts';
import { isForSwarm } from './swarm.ts';

/** As people write it → as Docker calls it. */
const NAMES: ReadonlyMap<string, RestartPolicy['name']> = new Map([
  ['on-failure', 'on-failure'],
  ['unless-stopped', 'unless-stopped'],
  ['always', 'always'],
  ['any', 'always'],
]);

/**
 * `restart: on-failure:5`, unless `deploy.restart_policy` is there: Docker Compose reads that alone, then. A swarm reads nothing else, and
 * puts a new container in place of one that ends, unless it is told not to.
 */
export function readRestart(service: YamlMapping): RestartPolicy {
  const deploy = child(child(service, 'deploy'), 'restart_policy');
  const isSwarm = isForSwarm(service);
  const [word = '', retries = ''] =
    deploy === undefined && !isSwarm
      ? textOf(child(service, 'restart')).split(':')
      : [textOf(child(deploy, 'condition')), textOf(child(deploy, 'max_attempts'))];
  const usual = word === '' && isSwarm ? 'always' : 'no';
  return { name: NAMES.get(word) ?? usual, retriesMax: Number.parseInt(retries, 10) || 0 };
}

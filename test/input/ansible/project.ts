/** A small Ansible project, to which a test adds lines and files. */
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';

export const INVENTORY =
  '[cache]\nc1 ansible_host=10.0.0.1\nc2 ansible_host=10.0.0.2\nc3 ansible_host=10.0.0.3\n';
const REPLICAOF = '{% if inventory_hostname != groups.cache[0] %}\nreplicaof {{ first }} 6379\n{% endif %}';

/** `redis` starts at line 2 of its template. A file that is null is left out. */
export function project({
  redis = '',
  sentinel = '',
  tasks = '',
  variables = '',
  replicaof = REPLICAOF,
  files = {},
} = {}) {
  const all = {
    hosts: INVENTORY,
    'site.yml': '- hosts: cache\n  roles: [redis]\n',
    'group_vars/cache.yml': variables,
    'roles/redis/defaults/main.yml':
      'first: "{{ hostvars[groups.cache[0]].ansible_host }}"\npatience: 30000\n',
    'roles/redis/tasks/main.yml': `- template: src={{ item }}.j2 dest=/etc/redis/{{ item }}.conf\n  loop: [redis, sentinel]\n${tasks}\n`,
    'roles/redis/templates/redis.j2': `protected-mode no\n${redis}\n\n${replicaof}\n`,
    'roles/redis/templates/sentinel.j2': `sentinel monitor m {{ first }} 6379 2\nsentinel down-after-milliseconds m {{ patience }}\n${sentinel}\n`,
    ...files,
  };
  return writeFiles(Object.fromEntries(Object.entries(all).filter(([, text]) => text !== null)));
}

export const load = (parts, options = {}) => loadDeployment(project(parts), options);
export const refusalOf = (parts, options = {}) => diagnosticsOf(() => load(parts, options))[0];
export const uncheckedOf = ({ notes }) => [...new Set(notes.flatMap(({ notChecked }) => notChecked ?? []))];

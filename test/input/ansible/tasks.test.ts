import { expect, test } from 'vitest';
import { uncheckedChangesOf } from '../../../src/commands/test/baseline/rollout/uncheckedChanges.ts';
import { isUnchanged } from '../../../src/commands/test/baseline/unchanged.ts';
import { placementOf } from '../../../src/domain/deployment/placement.ts';
import { prepare } from '../../../src/index.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { INVENTORY, load, project, refusalOf, uncheckedOf } from './project.ts';

const ORDINARY = {
  'ansible.cfg':
    '[defaults]\nforks = 20\nshow_task_path_on_failure = True\nhost_key_checking = False\n[ssh_connection]\npipelining = True\n',
  'site.yml': '- hosts: cache\n  become: true\n  serial: 1\n  roles: [redis]\n',
  'group_vars/cache.yml': 'account: redis\nfolder: /etc/redis\n',
  'roles/redis/handlers/main.yml':
    '- name: restart\n  service: { name: "{{ item }}", state: restarted }\n  loop: [redis-server, redis-sentinel]\n',
  'roles/redis/tasks/main.yml': `
- assert: { that: [groups.cache | length > 2] }
- fail: msg=unsupported
  when: ansible_os_family != 'Debian'
- apt: { name: [curl, redis-server, redis-sentinel], update_cache: true }
- file: { path: /etc/redis, state: directory, owner: redis, mode: "u=rwx,g=rx,o=" }
- template: { src: redis.j2, dest: /etc/redis/redis.conf, owner: root, group: redis, mode: 0640 }
  notify: restart
- name: Configure Sentinel
  template: { src: sentinel.j2, dest: "{{ folder }}/sentinel.conf", owner: "{{ account }}", mode: "0640" }
  notify: restart
- service: { name: redis-sentinel, enabled: true, state: started }
`,
};

/** The ordinary project, with `old` replaced in the file that has it. */
function edited(old = '', text = '') {
  const [name] = Object.entries(ORDINARY).find(([, each]) => each.includes(old));
  return { files: { ...ORDINARY, [name]: ORDINARY[name].replace(old, text) } };
}

const LAST = 'state: started }\n';
const doubtsOf = ({ notes }) => notes.flatMap(({ notChecked, message }) => (notChecked ? message : []));

test('an ordinary role is checked whole', () => {
  expect(doubtsOf(load(edited()))).toEqual([]);
});

test.each([
  ['account: redis', 'account: root', /unable to write this config/],
  ['"0640"', '640', /unable to write this config/],
  ['"0640"', 'a-w', /unable to write this config/],
  ['group: redis', 'group: root', /unable to read/],
  ['directory, owner: redis', 'directory, owner: root', /unable to write to this folder/],
  ['folder: /etc/redis', 'folder: /opt', /does not read/],
  ['"0640"', '"0640", force: false', /force: false/],
  ['"0640"', '"0640", attributes: +i', /argument attributes/],
  ['"0640"', '"0640", tulip: 1', /this argument/],
  ['enabled: true', 'enabled: false', /not enabled/],
  ['update_cache: true', 'state: absent', /remove the package/],
  ['- name: Configure Sentinel', '- check_mode: true', /keyword check_mode/],
  ['- name: Configure Sentinel', '- tulip: 1', /this keyword/],
  ['become: true', 'module_defaults: { template: { force: false } }', /module_defaults/],
  ['become: true', 'order: reverse_sorted', /keyword order/],
  ['serial: 1', 'serial: "{{ size }}"', /serial depends/],
  ['become: true', 'gather_facts: false', /before a play has gathered/],
  ['forks = 20', 'private_role_vars = yes', /private_role_vars/],
  ['forks = 20', '[tags]\nskip = config', /option skip/],
  ['length > 2', 'length > 3', /this task fails/],
  [LAST, `${LAST}- meta: end_role`, /of meta/],
  [LAST, `${LAST}- meta: end_host\n  when: ansible_lvm`, /whether the play ends/],
  [LAST, `${LAST}- include_vars: { dir: ../../group_vars, files_matching: prod }`, /files_matching/],
  [LAST, `${LAST}- file: { src: /opt/a, dest: /etc/redis/redis.conf, state: link }`, /replace or remove/],
  [LAST, `${LAST}- command: chown root /etc/redis/sentinel.conf`, /unable to write this config/],
  [LAST, `${LAST}- command: chown -R root:root /etc/redis/`, /unable to write to this folder/],
  [LAST, `${LAST}- command: chmod 440 /etc/redis/sentinel.conf`, /unable to write this config/],
  [LAST, `${LAST}- command: chmod -R 660 /etc/redis`, /unable to write to this folder/],
  [LAST, `${LAST}- shell: sync; chmod 640 /etc/redis/sentinel.conf`, /this command/],
  ['mode: 0640', 'mode: preserve', /unable to read/],
  ['"0640"', '"0640", setype: tmp_t', /argument setype/],
  ['become: true', 'strategy: free', /keyword strategy/],
  ['become: true', 'connection: local', /keyword connection/],
  ['become: true', 'module_defaults: "{{ all }}"', /module_defaults/],
  ['become: true', 'gather_subset: ["!all", "!min"]', /before a play has gathered/],
  [LAST, `${LAST}- file: path=/etc/redis state=absent`, /replace or remove/],
  [LAST, `${LAST}- command: systemctl mask --now redis-sentinel`, /masks the service of sentinel/],
  ['{{ folder }}/sentinel.conf', '/etc/redis/redis-sentinel.conf', /does not read/],
  [LAST, `${LAST}- acl: { path: /etc/redis/sentinel.conf, entity: redis }`, /this module/],
  [
    'service: { name: "{{ item }}", state: restarted }',
    'lineinfile: { path: /etc/redis/redis.conf, line: hz 9 }',
    /handler/,
  ],
])('%j edited to %j is not checked', (old, text, reason) => {
  const doubts = doubtsOf(load(edited(old, text)));
  expect(doubts).toContainEqual(expect.stringMatching(reason));
  expect(doubts.join()).not.toContain('tulip');
});

test('the same keywords and arguments on a task for something else are no concern', () => {
  const task = '- copy: { content: a, dest: /etc/motd, attributes: +i, owner: root }\n  check_mode: true';
  expect(doubtsOf(load(edited(LAST, LAST + task)))).toEqual([]);
});

test.each([
  '- cron: { name: redis backup, state: absent }',
  '- command: chown -R redis:redis /etc/redis',
  '- command: rm -f /etc/redis/sentinel.conf.bak',
])('%s is no concern', (task) => {
  expect(doubtsOf(load(edited(LAST, LAST + task)))).toEqual([]);
});

test.each([
  [LAST, `${LAST}- command: chmod 660 /etc/redis/sentinel.conf /etc/redis/redis.conf`],
  ['"0640"', 'preserve'],
  ['"0640"', '"0640", setype: _default'],
  ['become: true', 'gather_subset: ["!all"]'],
  [
    'become: true',
    'module_defaults: { ansible.builtin.apt: { cache_valid_time: 60 }, copy: { backup: true } }',
  ],
])('%j edited to %j is checked whole', (old, text) => {
  expect(doubtsOf(load(edited(old, text)))).toEqual([]);
});

test.each([
  ['network', 0],
  ['[all, "!hardware"]', 0],
  ['min', 3],
  ['"!hardware"', 3],
  ['"all,!network"', 3],
])('gather_subset: %s leaves %i hosts without the fact of their address', (subset, count) => {
  const files = { 'site.yml': `- hosts: cache\n  gather_subset: ${subset}\n  roles: [redis]` };
  expect(doubtsOf(load({ redis: 'bind {{ ansible_default_ipv4.address }}', files }))).toHaveLength(count);
});

test('a command on a data folder whose name does not mention Redis is judged', () => {
  expect(doubtsOf(load({ redis: 'dir /data', tasks: '- command: chown root:root /data' }))).toEqual([
    expect.stringContaining('unable to write to this folder'),
  ]);
});

test.each([
  ['LimitNOFILE=65535', 1],
  ['ExecStart=\\nExecStart=/usr/bin/redis-sentinel /opt/sentinel.conf', 0],
])("a drop-in with %s leaves %i configs that the package's service does not read", (line, count) => {
  const task = `- copy: { dest: /etc/systemd/system/redis-sentinel.service.d/a.conf, content: "[Service]\\n${line}" }`;
  const { files } = edited(LAST, LAST + task);
  expect(
    doubtsOf(load({ files: { ...files, 'group_vars/cache.yml': 'account: redis\nfolder: /opt' } })),
  ).toHaveLength(count);
});

test('the gate sees an edit of a unit whose name does not mention Redis', () => {
  const versions = ['always', 'no'].map((restart) => {
    const task = `- copy: { dest: /etc/systemd/system/cache.service, content: "Restart=${restart}\\nExecStart=/bin/redis-server /etc/redis/redis.conf" }`;
    return prepare(project(edited(LAST, LAST + task)));
  });
  expect(isUnchanged(...versions, [], {})).toBe(false);
  expect(uncheckedChangesOf(...versions, {})).toHaveLength(1);
});

test('ansible.cfg may have a byte order mark, comments and CRLF', () => {
  const text =
    '\uFEFF[defaults]\r\n; a = 1\r\n# b = 2\r\nstrategy: linear ; usual\r\n\r\n[tags]\r\nrun = a\r\n';
  expect(doubtsOf(load({ files: { 'ansible.cfg': text } }))).toEqual([expect.stringContaining('option run')]);
});

test('a word with = in a command is no argument', () => {
  expect(doubtsOf(load(edited(LAST, `${LAST}- command: make PREFIX=/opt/redis chdir=/opt`)))).toEqual([]);
});

test.each([
  ['', 1],
  [' owner=cache', 0],
])('a Sentinel whose unit has a user may be unable to write a new file with%j', (owner, count) => {
  const tasks = `
- template: src=redis.j2 dest=/opt/redis.conf
- template: src=sentinel.j2 dest=/opt/sentinel.conf${owner}
- copy:
    dest: /etc/systemd/system/sentinel.service
    content: "[Service]\\nUser=cache\\nExecStart=/opt/redis-sentinel /opt/sentinel.conf"`;
  expect(doubtsOf(load({ files: { 'roles/redis/tasks/main.yml': tasks } }))).toHaveLength(count);
});

test('a pinned package gives the version', () => {
  const { redis } = load(edited('curl, redis-server', 'curl, "redis-server=6:7.4.1-1"'));
  expect(redis[0].server.version).toEqual([7, 4, 1]);
});

test('under serial, run_once runs in each batch', () => {
  const play = (serial) =>
    `- hosts: cache\n  serial: ${serial}\n  pre_tasks:\n  - set_fact: first={{ ansible_host }}\n    run_once: true\n  roles: [redis]`;
  const replicaof = '{% if ansible_host != first %}replicaof {{ first }} 6379{% endif %}';
  const mastersUnder = (serial) =>
    load({ replicaof, files: { 'site.yml': play(serial) } }).sentinels.map(
      ({ config }) => config.masters[0].host,
    );
  expect(mastersUnder(3)).toEqual(['10.0.0.1', '10.0.0.1', '10.0.0.1']);
  expect(mastersUnder(2)).toEqual(['10.0.0.1', '10.0.0.1', '10.0.0.3']);
});

test.each([
  ['become: true', 'become: true # reviewed', true, false],
  ['Configure Sentinel', 'Write the config', true, false],
  [LAST, `${LAST}- apt: name=htop`, true, false],
  ['"0640"', '"0660"', false, false],
  ['account: redis', 'account: valkey', false, false],
  ['curl,', 'curl, htop,', false, false],
  ['{{ folder }}/sentinel.conf', '/etc/redis-sentinel.conf', false, true],
  ['enabled: true', 'enabled: false', false, true],
  ['serial: 1', 'serial: 3', false, true],
  ['state: restarted', 'state: reloaded', false, true],
  [LAST, `${LAST}- command: redis-cli flushall`, false, true],
])(
  'after %j becomes %j, the gate sees the same: %s, and an unchecked change: %s',
  (old, text, isSame, isUnchecked) => {
    const folder = project(edited());
    const before = prepare(folder);
    const versions = [before, prepare(project(edited(old, text)))];
    expect([isUnchanged(...versions, [], {}), uncheckedChangesOf(...versions, {}).length > 0]).toEqual([
      isSame,
      isUnchecked,
    ]);
  },
);

test('each host of an inventory or folder of copied files is a host of its own', () => {
  const play = (hosts, name) =>
    `- hosts: ${hosts}\n  tasks:\n  - copy: src=${name}.txt dest=/etc/redis/${name}.conf\n`;
  const [server, sentinel] = ['protected-mode no\n', 'sentinel monitor m 10.0.0.1 6379 1\n'];
  const folders = [
    {
      hosts: INVENTORY,
      'site.yml': play('c1', 'redis') + play('c3', 'sentinel'),
      'files/redis.txt': server,
      'files/sentinel.txt': sentinel,
    },
    { 'c1/redis.conf': server, 'c3/sentinel.conf': sentinel },
  ];
  for (const files of folders) {
    const { hosts, isAssumed } = placementOf(loadDeployment(writeFiles(files)));
    expect([hosts.map(({ nodes }) => nodes.length), isAssumed]).toEqual([[1, 1], false]);
  }
});

const withPlay = (hosts, tasks, file = 'site.yml') => ({
  files: {
    hosts: `${INVENTORY}[web]\nw1\n`,
    'roles/web/tasks/main.yml': tasks,
    'site.yml': '- hosts: cache\n  roles: [redis]\n',
    [file]: `- hosts: ${hosts}\n  roles: [web]\n${file === 'site.yml' ? '- hosts: cache\n  roles: [redis]\n' : ''}`,
  },
});

test.each([
  ['web', '- debug: "a\\=', []],
  ['web', '- ufw: policy=deny', []],
  ['web', '- include_tasks: "{{ stage }}-redis.yml"', ['ansible-file']],
  ['cache', '- debug: "a\\=', ['ansible-file']],
  ['all', '- ufw: policy=deny', ['firewall']],
  ['all', '- ufw: policy=deny', ['firewall'], 'firewall.yml'],
  ['web', '- ufw: policy=deny', [], 'firewall.yml'],
])('a play on %s with %j stops nothing', (hosts, tasks, items, file = 'site.yml') => {
  expect(uncheckedOf(load(withPlay(hosts, tasks, file)))).toEqual(items);
});

test('a play that leaves Redis alone is not blamed for a missing Sentinel', () => {
  const { files } = withPlay('cache', '- debug: "a\\=');
  const { at } = refusalOf({ files: { ...files, 'roles/redis/templates/sentinel.j2': 'port 26379' } });
  expect(at.file).toMatch(/site\.yml$/);
});

test('malformed YAML in the role for Redis is refused at its line', () => {
  expect(refusalOf({ tasks: '- debug: "a\\=' }).at.file).toMatch(/tasks.main\.yml$/);
});

test.each([
  { redis: 'requirepass {{ secret }}', variables: 'secret: "a{{tulip()}}"' },
  { redis: "maxmemory {{ lookup('file', login) }}", variables: 'login: tulip' },
])('a message has no text that may be a password: %j', (parts) => {
  const messages = JSON.stringify(load(parts).notes);
  expect(messages).toContain('depends on');
  expect(messages).not.toContain('tulip');
});

test("a word in the place of the master's address is not repeated", () => {
  expect(JSON.stringify(refusalOf({ variables: 'first: Tulip7field' }))).not.toContain('Tulip');
});

test.each([
  ['6380 if missing is none else 7000', 1],
  ['6380 if missing is string else 7000', 1],
  ['7000 + (1 if false) | int', 1],
  ["'7000' + ('1' if false)", 1],
  ["6999 + 1 ~ ''", 1],
  ["(7000.5 | split('.'))[0]", 1],
  ['(1 if false) or 7000', 0],
  ['7000 + (1 if false) | length', 0],
  ['7000 if missing | default(omit) else 6380', 0],
  ["[1 + 1, (6999 + 1) ~ ''][1]", 0],
  ['tagged', 0],
  ['ports.off', 1],
  ['ports[false]', 0],
  ["ports['1']", 1],
  ["'700' + {0: 1} | first", 1],
])('the port %s loads, and is not checked if Ansible fails on it', (expression, count) => {
  const loaded = load({
    sentinel: `port {{ ${expression} }}`,
    variables: 'tagged: !!int "7000"\nports: { off: 7000, 1: 7000 }',
  });
  expect(loaded.sentinels[0].config.port).toBe(7000);
  expect(loaded.notes.flatMap(({ notChecked, at }) => (notChecked ? at.line : []))).toEqual(
    Array(count).fill(3),
  );
});

test.each([
  ['cache', ['ansible-task']],
  ['web', []],
])('a condition on which Ansible fails matters in a play on %s: %j', (hosts, items) => {
  expect(uncheckedOf(load(withPlay(hosts, '- set_fact: a=1\n  when: missing is none')))).toEqual(items);
});

test('vars_files takes a list of mappings', () => {
  const files = {
    'site.yml': '- hosts: cache\n  vars_files: [a.yml]\n  roles: [redis]',
    'a.yml': '- patience: 7000',
  };
  const loaded = load({ files });
  expect([loaded.sentinels[0].config.masters[0].downAfterMs, doubtsOf(loaded)]).toEqual([7000, []]);
});

test('a mistake in shared variables counts, though a play on other hosts reads them first', () => {
  const { files } = withPlay('web', '- debug:');
  expect(uncheckedOf(load({ files: { ...files, 'group_vars/all.yml': 'a: !secret b' } }))).toEqual([
    'ansible-task',
  ]);
});

test('a port in the entry of a role loads, and is not checked', () => {
  const files = { 'site.yml': '- hosts: cache\n  roles: [{ role: redis, port: 7000 }]' };
  expect(doubtsOf(load({ sentinel: 'port {{ port }}', files }))).toEqual([
    expect.stringContaining('keyword port'),
  ]);
});

test.each([
  ['hosts', `${INVENTORY}c3 note="tulip`, [5]],
  ['hosts', `${INVENTORY}c3 note=a tulip`, [5]],
  ['hosts', `${INVENTORY}[cache:vars]\ntulip`, [6]],
  ['hosts', `${INVENTORY}c3 note="it's a # b" # it's\n[cache:vars]\nnote = it's`, []],
  ['group_vars/cache.yml', '---\npassword:tulip', [2]],
  ['hosts', `${INVENTORY}[cahce:vars]\na=1`, [5]],
  ['hosts', `[site:children]\ncache\ncahce\n[site:vars]\na=1\n${INVENTORY}`, [3]],
  ['group_vars/cache.yml', '- tulip', [1]],
  ['group_vars/cache.yml', '---\n- a: tulip', [2]],
  ['host_vars/c2.yml', '- a: tulip', [1]],
  ['roles/redis/vars/main.yml', '- a: tulip', [1]],
  ['group_vars/cache.yml', '[]', []],
  ['group_vars/cache.yml', 'a: 1\n---\nb: tulip', [3]],
  ['group_vars/cache.yml', 'a: 1\noff: tulip', [2]],
  ['group_vars/cache.yml', 'a: 1\nb: !secret tulip', [2]],
  ['site.yml', '- hosts: cache\n  vars: [a: tulip]\n  roles: [redis]', [2]],
  ['group_vars/cache.yml', '---\n# nothing\n', []],
])('%s with %j is not checked at the lines %j', (file, text, lines) => {
  const notes = load({ files: { [file]: text } }).notes.filter(({ notChecked }) => notChecked);
  expect(notes.map(({ at }) => at.line)).toEqual(lines);
  expect(JSON.stringify(notes)).not.toContain('tulip');
});

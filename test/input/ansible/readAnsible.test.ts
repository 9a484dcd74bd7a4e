import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { LIMITS } from '../../../src/util/limits.ts';
import { lintDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf } from '../../support/inputFiles.ts';
import { INVENTORY, load, project, refusalOf, uncheckedOf } from './project.ts';

const patienceOf = ({ sentinels }) => sentinels[0].config.masters[0].downAfterMs;
const mastersOf = ({ redis }) => redis.map(({ config }) => config.replicaof?.host);
const ONE_MASTER = [undefined, '10.0.0.1', '10.0.0.1'];
const PASSWORDS = 'requirepass {{ secret }}\nmasterauth {{ secret }}';
const VAULT = '$ANSIBLE_VAULT;1.1;AES256\n  6162\n';

test.each(['.', 'site.yml', 'hosts'])(
  "the variables of a host's own group override defaults, for the target %s",
  (target) => {
    const folder = project({
      variables: 'patience: 7300',
      files: { hosts: `${INVENTORY}[web]\nw1`, 'group_vars/web.yml': 'patience: 900' },
    });
    const deployment = loadDeployment(join(folder, target));
    expect(patienceOf(deployment)).toBe(7300);
    expect(mastersOf(deployment)).toEqual(ONE_MASTER);
    expect(uncheckedOf(deployment)).toEqual([]);
  },
);

test('a missing auth-pass fails beside an unknown fact, and the password is not shown', async () => {
  const cwd = project({
    redis: `${PASSWORDS}\nmaxmemory {{ ansible_memtotal_mb }}mb`,
    variables: 'secret: Zq81-kkT0',
  });
  const { status, out } = await runCli(['check', '.', '--verbose'], { cwd });
  expect(status).toBe(1);
  expect(out).toMatch(/sentinel.j2:1:1 +error +missing-auth-pass/);
  expect(out).toContain('ansible_memtotal_mb');
  expect(out).not.toContain('Zq81');
});

test('an error cites its line of the template', () => {
  const { at } = refusalOf({
    redis: '{# a\nb #}\n{% for i in [1, 2] -%}\n\nsave {{ i }} 1\n{% endfor %}\nappendonly {{ true }}',
  });
  expect(at).toMatchObject({ file: expect.stringMatching(/redis.j2$/), line: 8 });
});

test.each([
  ['maxmemory {{ ansible_facts.memtotal_mb | default(1) }}mb', ['maxmemory']],
  ['{% if ansible_memtotal_mb > 9 %}maxclients 9{% endif %}', ['maxclients']],
  ['io-threads {{ ansible_processor_vcpus }}\n# {{ ansible_date_time.date }}', []],
  ['{% if ansible_memtotal_mb > 9 and false %}port 1{% endif %}', []],
])('an unknown fact leaves out only its directive: %s', (redis, items) => {
  expect(uncheckedOf(load({ redis }))).toEqual(items);
});

test.each([
  [
    'first',
    '10.0.0.1',
    {
      tasks:
        '- command: find-master\n  register: found\n- set_fact: first={{ found.stdout }}\n  when: found.rc == 0\n- template: src=redis.j2 dest=/etc/redis/redis.conf',
    },
  ],
  [
    'ansible_os_family',
    'RedHat',
    { redis: "{% if ansible_facts.os_family == 'RedHat' %}appendonly yes{% endif %}" },
  ],
  ['ansible_memtotal_mb', '5', { redis: '{% if ansible_memtotal_mb < 9 %}#{% endif %}appendonly yes' }],
])('an unknown %s is named, with the option that gives it', (key, value, parts) => {
  expect(load(parts).notes.find(({ notChecked }) => notChecked).message).toContain(`--set ${key}=`);
  const given = load(parts, { set: [{ key, value }] });
  expect([mastersOf(given), uncheckedOf(given)]).toEqual([ONE_MASTER, []]);
});

test('an unknown file of variables is asked for', () => {
  const parts = { tasks: '- include_vars: group_vars/{{ stage }}.yml' };
  expect(refusalOf(parts)).toMatchObject({ rule: 'unknown', hint: expect.stringContaining('--set stage=') });
  expect(mastersOf(load(parts, { set: [{ key: 'stage', value: 'cache' }] }))).toEqual(ONE_MASTER);
});

test.each([
  [{ variables: `secret: !vault |\n  ${VAULT}` }, []],
  [{ variables: 'secret: "{{ vault_key }}"', files: { 'group_vars/all/vault.yml': VAULT } }, []],
  [{ variables: `secret: "{{ lookup('env', 'PW') }}"` }, []],
  [{ variables: `secret: "{{ lookup('env', inventory_hostname) }}"` }, ['ansible-variables']],
  [{ variables: `secret: "{{ lookup('pipe', 'pwgen') }}"` }, ['ansible-variables']],
  [{ variables: 'secret: "{{ 9999 | random | to_uuid }}"' }, ['ansible-variables']],
  [{ variables: `secret: "{{ lookup('env', 'PW') ~ inventory_hostname }}"` }, ['ansible-variables']],
  [{ variables: `secret: "{{ lookup('store', 'a', field=inventory_hostname) }}"` }, ['ansible-variables']],
  [{ variables: `secret: "{{ lookup('env', 'PW') }}{{ inventory_hostname }}"` }, ['ansible-variables']],
  [{ redis: PASSWORDS }, ['ansible-variables']],
  [{ redis: PASSWORDS, sentinel: 'sentinel auth-pass m "two words"' }, ['ansible-variables', 'auth-pass']],
  [{ variables: VAULT }, ['ansible-variables']],
  [{ variables: `secret: "{{ lookup('password', '/dev/null') }}"` }, ['ansible-variables']],
  [
    { variables: `secret: !vault |\n  ${VAULT}`, sentinel: 'sentinel auth-pass m written' },
    ['ansible-variables'],
  ],
])('an unknown password equals the others: %j', (parts, items) => {
  const deployment = load({
    redis: `{% if secret %}${PASSWORDS}{% endif %}`,
    sentinel: 'sentinel auth-pass m {{ secret }}',
    ...parts,
  });
  expect(deployment.redis[0].config.requirepass).toMatch(/./);
  expect(deployment.sentinels[0].config.masters[0].authPass).toBe(deployment.redis[0].config.requirepass);
  expect(uncheckedOf(deployment)).toEqual(items);
});

test.each([
  ['lineinfile: path=/etc/redis/redis.conf line="replicaof {{ first }} 6379"', []],
  ['shell: redis-cli -h {{ ansible_host }} REPLICAOF {{ first }} 6379 > /dev/null', ['ansible-task']],
  ['community.general.redis: command=replica master_host={{ first }} master_port=6379', ['ansible-task']],
  ['command: redis-server /etc/redis/redis.conf --replicaof {{ first }} 6379', []],
])('a later task makes replicas: %s', (task, items) => {
  const deployment = load({ replicaof: '', tasks: `- ${task}\n  when: ansible_host != first` });
  expect(mastersOf(deployment)).toEqual(ONE_MASTER);
  expect(uncheckedOf(deployment)).toEqual(items);
});

test.each([
  "- shell: sed -i 's/^# replicaof/replicaof/' /etc/redis/redis.conf",
  '- shell: redis-cli replicaof $(cat /tmp/master) 6379',
])('the roles are unknown after %s', (tasks) => {
  const { notes } = load({ replicaof: '', tasks });
  expect(notes.find(({ code }) => code === 'unknown-roles').at.line).toBe(3);
});

test.each(['- include_role: name=someone.redis_replica', '- script: missing.sh'])(
  'no missing replica is claimed after %s',
  (tasks) => {
    expect(refusalOf({ replicaof: '', tasks })).toMatchObject({ rule: 'unknown', at: { line: 3 } });
  },
);

test('a Sentinel that only other hosts start is not checked', () => {
  expect(
    uncheckedOf(
      load({ tasks: '- service: name=redis-sentinel state=started\n  when: ansible_host == first' }),
    ),
  ).toEqual(['ansible-task']);
});

test("edits of a package's file are read only if they replace its addresses", () => {
  const edit = (name, regexp, line) =>
    `- lineinfile: path=/etc/redis/${name}.conf regexp=${regexp} line="${line}"\n`;
  const tasks = `${edit('sentinel', 'monitor', 'sentinel monitor m {{ first }} 6379 2')}${edit('redis', 'replicaof', 'replicaof {{ first }} 6379')}  when: ansible_host != first\n`;
  const withTasks = (text) => ({ files: { 'roles/redis/tasks/main.yml': text } });
  expect(refusalOf(withTasks(tasks)).rule).toBe('unknown');
  const deployment = load(withTasks(tasks + edit('redis', '^bind', 'bind 0.0.0.0')));
  expect(mastersOf(deployment)).toEqual(ONE_MASTER);
  // Only Redis 7 keeps the package's protected mode despite this bind line.
  expect(uncheckedOf(deployment)).toEqual(['guess', 'ansible-file']);
});

test('each host has its own version', () => {
  const { redis } = load({
    variables: 'redis_version: 6.2.14',
    files: { 'host_vars/c1.yml': 'redis_version: 7.4.1' },
  });
  expect(redis.map(({ server }) => server.version[0])).toEqual([7, 6, 6]);
});

test('two interfaces of a host are not known to have one address', () => {
  const redis = 'bind {{ ansible_eth1.ipv4.address }}';
  const withMasterOn = (name) =>
    load({ redis, variables: `first: "{{ hostvars.c1.ansible_${name}.ipv4.address }}"` });
  expect(['eth1', 'eth0'].map((name) => uncheckedOf(withMasterOn(name)))).toEqual([
    [],
    ['ansible-variables'],
  ]);
});

test.each([
  ['replica-priority 0', ['ansible-task']],
  ['protected-mode no', []],
])('another playbook that writes %s is named if that is a change', (line, items) => {
  const playbook = `- hosts: cache\n  tasks:\n  - lineinfile: path=/etc/redis/redis.conf line="${line}"\n`;
  expect(uncheckedOf(load({ files: { 'tune.yml': playbook } }))).toEqual(items);
});

test('the inventory to choose is one with Sentinels', () => {
  const tasks = '- file: path=/etc/redis/sentinel.conf state=absent\n  when: groups.cache | length == 1';
  const { hint } = refusalOf({ tasks, files: { alone: '[cache]\nc1 ansible_host=10.0.0.1\n' } });
  expect(hint).toMatch(/--file \S*hosts$/);
});

test('a folder is one inventory, without its backups', () => {
  const folder = project({
    files: {
      'inventories/prod/hosts': INVENTORY,
      'inventories/prod/hosts.bak': '[cache]\nold',
      'inventories/prod/settings': '[cache:vars]\npatience={{ seconds * 1000 }}',
      'inventories/prod/group_vars/all.yml': 'seconds: 7',
    },
  });
  const inventory = join(folder, 'inventories/prod/');
  for (const deployment of [loadDeployment(inventory), loadDeployment(folder, { file: [inventory] })])
    expect([mastersOf(deployment), patienceOf(deployment)]).toEqual([ONE_MASTER, 7000]);
});

test.each([
  "{{ '10' | int(0, 8) }}",
  '{{ 1 if inventory_file is defined else 2 }}',
  "{{ 1 if 'False' else 2 }}",
  "{{ 1 if 'false' == false else 2 }}",
  '{% set a = [1] %}{% if a.extend([2]) %}{% endif %}{{ a | length }}',
  '{% set a = [1] %}{% set b = a %}{% set _ = b.append(2) if ansible_lvm %}{{ a | length }}',
  '{% set a = [1] %}{% if ansible_lvm %}{% if a.append(2) %}{% endif %}{% endif %}{{ a | length }}',
])('%s is unknown, and not guessed', (value) => {
  expect(uncheckedOf(load({ redis: `maxmemory ${value}` }))).toEqual(['maxmemory']);
});

test.each(['{{', '{# ', '{% raw %}'])('many an unclosed %s is refused as syntax', (tag) => {
  expect(refusalOf({ redis: tag.repeat(99_999), replicaof: '' }).message).toContain('Jinja syntax');
});

test('an error does not repeat a computed key', () => {
  const { message } = refusalOf({ redis: 'port {{ {}[login] }}', variables: 'login: tulipfield' });
  expect(message).toMatch(/item/);
  expect(message).not.toContain('tulip');
});

test.each([
  '[cache:vars]\npatience={{ seconds }}000',
  '---\nall:\n  vars:\n    patience: "{{ seconds }}000"',
])('the variables %j join the inventory', (part) => {
  const own = { hosts: null, 'inventory/hosts': INVENTORY, 'inventory/group_vars/all': 'seconds: 7' };
  for (const [files, named] of [
    [{ part }, ['part']],
    [{ part }, ['part', 'inventory/hosts']],
    [{ part, 'ansible.cfg': 'inventory = inventory/hosts,part' }, []],
    [{ 'inventory/part': part }, []],
  ]) {
    const folder = project({ files: { ...own, ...files } });
    expect(patienceOf(loadDeployment(folder, { file: named.map((each) => join(folder, each)) }))).toBe(7000);
  }
});

test('an inventory of ansible.cfg is not passed over for having no node', () => {
  const files = { web: '[web]\nw1\n[all:vars]\npatience=1', 'ansible.cfg': 'inventory = hosts,web' };
  expect(refusalOf({ files }).message).toContain('several inventories');
});

test('several inventories need a choice', () => {
  const folder = project({ files: { staging: `${INVENTORY}[all:vars]\npatience=1000` } });
  expect(diagnosticsOf(() => loadDeployment(folder))[0].hint).toContain('--file');
  expect(patienceOf(loadDeployment(folder, { file: [join(folder, 'staging')] }))).toBe(1000);
});

test.each([
  { files: { hosts: null } },
  { files: { hosts: null, 'site.yml': null } },
  { files: { hosts: '[cache]\n<first ip>\n<second ip>' }, variables: 'first: "{{ groups.cache[0] }}"' },
  { files: { hosts: null, 'site.yml': '- hosts: masters:replicas\n  roles: [redis]' } },
])('the suggested --hosts loads %j', (parts) => {
  const hosts = new Map(
    refusalOf(parts)
      .hint.split('--hosts ')[1]
      .split(',')
      .map((pair) => pair.split('=')),
  );
  expect(mastersOf(load(parts, { hosts }))).toEqual(ONE_MASTER);
});

test.each(['x.x.x.x', '<ip>', 'YOUR_IP', '127.0.0.1 ansible_port=2222'])(
  'ansible_host=%s is no shared address',
  (address) => {
    const { addresses } = load({ files: { hosts: `[cache]\nc[1:3] ansible_host=${address}` } });
    expect(new Set(addresses.values()).size).toBe(3);
  },
);

test.each([
  ['2.8.24', false],
  ['7.2.4', true],
])('redis_version %s selects the server', (version, isProtected) => {
  const files = {
    'roles/redis/templates/redis.j2':
      'requirepass a\n{% if ansible_host != first %}slaveof {{ first }} 6379{% endif %}',
  };
  const [{ server, config }] = load({ variables: `redis_version: ${version}`, files }).redis;
  expect(server.version.join('.')).toBe(version);
  expect(config.protectedMode).toBe(isProtected);
});

test.each([
  ['- ufw: policy=deny', 'firewall'],
  ['- shell: apt install ufw curl && sudo -n iptables -A INPUT -j DROP', 'firewall'],
  ['- command: systemctl disable --now redis-sentinel', 'ansible-task'],
  ['- systemd: name=redis-sentinel masked=true', 'ansible-task'],
  ['- get_url: url=file:///a dest=/etc/redis/redis.conf', 'ansible-task'],
  ['- synchronize: src=conf/ dest=/etc/redis/', 'ansible-task'],
  ['- command: redis-cli -p 26379 sentinel remove mymaster', 'ansible-task'],
])('the task %s is not checked', (tasks, item) => {
  expect(uncheckedOf(load({ tasks }))).toEqual([item]);
});

test.each(['secret', 'login'])('a password in --set %s reaches no output', async (key) => {
  const cwd = project({ redis: PASSWORDS.replaceAll('secret', key) });
  const { status, out, err } = await runCli(['run', '.', '--set', `${key}=tulipfield`, '--json'], { cwd });
  expect([status, (out + err).match(/.{0,40}tulip/g)]).toEqual([1, null]);
});

test('Sentinels that each monitor their own host are not told to add Sentinels', () => {
  const folder = project({ replicaof: '', variables: 'first: 127.0.0.1' });
  const { findings } = lintDeployment(loadLintContext(folder, {}));
  expect(findings.find(({ rule }) => rule.id === 'single-sentinel')).toMatchObject({
    message: expect.stringContaining('monitors c1-redis'),
    fix: expect.stringContaining('the same address for m'),
  });
});

test.each([
  ['secret', 'secret: "a{{tulip}}b"', /undefined variable in secret/],
  ['db.pass', 'db: { pass: "a{{tulip}}" }', /undefined variable in pass/],
  ['secret', 'secret: "{{ vault_secret }}"', /undefined variable vault_secret/],
])('braces within the password %s reveal no part of it: %s', (name, variables, reason) => {
  const playbook = `- hosts: cache\n  pre_tasks:\n  - set_fact: { ${variables} }\n  roles: [redis]`;
  for (const parts of [{ variables }, { files: { 'site.yml': playbook } }]) {
    const notes = JSON.stringify(load({ redis: PASSWORDS.replaceAll('secret', name), ...parts }).notes);
    expect(notes).not.toContain('tulip');
    expect(notes).toMatch(reason);
  }
});

test('set_fact flag=false gives a text, and a condition on it asks for the variable', () => {
  const parts = {
    tasks:
      '- set_fact: flag=false\n- lineinfile: path=/etc/redis/redis.conf line="maxclients 9"\n  when: not flag',
  };
  expect(JSON.stringify(load(parts).notes)).toContain('--set flag=VALUE');
  expect(uncheckedOf(load(parts, { set: [{ key: 'flag', value: 'false' }] }))).toEqual([]);
});

test.each(["'1' in [1, '1']", "not ('False' | default(true, true) | bool)"])('%s holds', (condition) => {
  expect(patienceOf(load({ variables: `patience: "{{ 7 if ${condition} else 8 }}"` }))).toBe(7);
});

test('a template that cannot be read is refused with the reason', () => {
  expect(refusalOf({ redis: '#'.repeat(LIMITS.configFileBytes) }).message).toContain('too large');
});

test("the refusal of a master's empty config says that it may be empty", () => {
  const template = '{% if ansible_host != first %}replicaof {{ first }} 6379{% endif %}';
  expect(refusalOf({ files: { 'roles/redis/templates/redis.j2': template } }).message).toContain('is empty');
});

test('a role of another collection is not the local one of that name', () => {
  const files = {
    'galaxy.yml': 'namespace: shop\nname: deploy\n',
    'site.yml': '- hosts: cache\n  roles: [shop.deploy.redis, metrics]\n',
    'roles/metrics/tasks/main.yml': '- import_role: { name: other.tools.metrics }\n',
  };
  expect(mastersOf(load({ files }))).toEqual(ONE_MASTER);
});

test('a playbook beside a site.yml in the folder playbooks has the roles above it', () => {
  const play = '- hosts: cache\n  roles: [redis]\n';
  const folder = project({
    files: { 'site.yml': null, 'playbooks/site.yml': play, 'playbooks/cache.yml': play },
  });
  expect(mastersOf(loadDeployment(`${folder}/playbooks/cache.yml`))).toEqual(ONE_MASTER);
});

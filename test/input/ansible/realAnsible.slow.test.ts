/** Compares the rendered directives with those that ansible-core writes into a temporary folder for each host. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { findProject } from '../../../src/input/ansible/project.ts';
import { renderWithinLimits } from '../../../src/input/ansible/readAnsible.ts';
import { filesOfRepository } from '../../../src/load/ansibleSource.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { ANSIBLE_PLAYBOOK, hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const FOLDER = 'test/input/ansible/projects';
const PROJECTS = ['example', ...readdirSync(FOLDER)];

/** In the file of a project, a line `== PATH` starts each file. */
function folderOf(name) {
  if (name === 'example') return resolve('examples/ansible');
  const files = readFileSync(join(FOLDER, name), 'utf8').split(/^== /m).slice(1);
  return writeFiles(Object.fromEntries(files.map((file) => file.split(/\n(.*)/s))));
}

const optionsFor = (variables) => ({
  set: Object.entries(variables).map(([key, value]) => ({ key, value })),
});
const directivesIn = (lines) => lines.map((line) => line.trim()).filter((line) => /^[^#]/.test(line));

function runAnsible(cwd, variables) {
  const home = temporaryFolder();
  const local = {
    ansible_connection: 'local',
    ansible_become: false,
    ansible_remote_tmp: home,
    ansible_python_interpreter: '{{ ansible_playbook_python }}',
    ansible_default_ipv4: { address: '{{ ansible_host }}' },
    ansible_os_family: 'Debian',
  };
  const inventory = ['hosts', 'inventory.ini']
    .filter((name) => existsSync(join(cwd, name)))
    .flatMap((name) => ['-i', name]);
  const args = [
    'site.yml',
    ...inventory,
    '--skip-tags',
    'system',
    '-e',
    JSON.stringify({ ...variables, ...local }),
  ];
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    LC_ALL: 'C.UTF-8',
    ANSIBLE_GATHERING: 'explicit',
    ANSIBLE_PIPELINING: '1',
  };
  const { status, stdout, stderr } = spawnSync(ANSIBLE_PLAYBOOK, args, { cwd, env, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
}

test.runIf(hasProgram(ANSIBLE_PLAYBOOK)).each(shareOf(PROJECTS, 5))(
  '%s has the directives that Ansible writes',
  { tags: 'long' },
  (name) => {
    const folder = folderOf(name);
    const output = temporaryFolder();
    const variables = { redis_conf_dir: `${output}/{{ inventory_hostname }}`, redis_password: 'given' };
    const { walk } = renderWithinLimits(findProject(folder, optionsFor(variables), filesOfRepository));
    const hosts = [...walk.inventory.hosts.keys()];
    for (const host of hosts) mkdirSync(join(output, host));
    runAnsible(folder, variables);
    const real = hosts.flatMap((host) =>
      readdirSync(join(output, host)).map((file) => [
        `${host}/${file}`,
        directivesIn(readFileSync(join(output, host, file), 'utf8').split('\n')),
      ]),
    );
    const ours = [...walk.hosts].flatMap(([host, { machine }]) =>
      [...machine.files].map(([path, { lines }]) => [
        `${host}/${basename(path)}`,
        directivesIn(lines.map(({ text }) => text)),
      ]),
    );
    expect(real.length).toBeGreaterThan(2);
    expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(real));
  },
);

test.each(PROJECTS)('%s loads with one master', (name) => {
  const { redis, sentinels } = loadDeployment(folderOf(name), optionsFor({ redis_conf_dir: '/etc/redis' }));
  expect(redis.filter(({ config }) => config.replicaof === null)).toHaveLength(1);
  expect(redis.length).toBeGreaterThan(1);
  expect(sentinels).not.toEqual([]);
});

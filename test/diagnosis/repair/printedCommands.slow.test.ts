/** The real Compose client reads repaired projects with the printed options. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { instructionsFor } from '../../../src/lint/repairs/steps.ts';
import { unlessInputError } from '../../../src/util/parsing/diagnostic.ts';
import { encodeVerbatim } from '../../../src/util/text/rawBytes.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { COMPOSE, hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';
import { commandProject, SENTINEL_CONF } from './projects.ts';
import { withAllRepairs } from './repairedFiles.ts';

const ROOT = process.cwd();
afterEach(() => {
  process.chdir(ROOT);
});

/** A project that no command may reach. */
const OTHER = {
  'compose.yaml': 'services: { ledger: { image: postgres } }\n',
  '.env': 'COMPOSE_PROJECT_NAME=other\n',
};

function repair(folder, target, options = {}) {
  process.chdir(folder);
  const { before, after } = unlessInputError(() => withAllRepairs(target, options)) ?? {};
  if (!after?.context.compose || after.files.size === 0) return null;
  const commands = instructionsFor(before.context, after.context, ['recreate']).flatMap(
    ({ commands = [] }) => commands,
  );
  for (const [path, text] of after.files) writeFileSync(path, encodeVerbatim(text));
  return { commands, project: after.context.compose.withUnrelated.project };
}

/** Runs each printed `down` in a shell, with `config` in its place. */
function configsOf(commands, option) {
  return commands
    .filter((command) => / down\)?$/.test(command))
    .map((command) => {
      const script = `docker() { shift; "$COMPOSE" "$@"; }; ${command.replace(/down(?=\)?$)/, `config ${option}`)}`;
      // The sample image-from-a-variable needs WATCH_IMAGE from the shell, before and after its repair.
      const env = { COMPOSE, WATCH_IMAGE: 'redis', PATH: process.env.PATH, HOME: process.cwd() };
      const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { encoding: 'utf8', env });
      expect(status, `${command}\n${stderr}`).toBe(0);
      return stdout.trim();
    });
}

function expectSameServices({ commands, project }) {
  const listed = configsOf(commands, '--services').flatMap((text) => text.split('\n'));
  expect(listed.sort()).toEqual(project.services.map(({ name }) => name).sort());
}

function repairSample(sample) {
  const folder = writeFiles(OTHER);
  cpSync(sample, `${folder}/the samples/${sample}`, { recursive: true });
  // The report tells the user to copy the template, without which Compose may not start.
  if (existsSync(`${sample}/.env.example`))
    cpSync(`${sample}/.env.example`, `${folder}/the samples/${sample}/.env`, { force: false });
  return repair(folder, `the samples/${sample}`);
}

describe.runIf(hasProgram(COMPOSE))('the printed commands select the repaired services', () => {
  test.each([
    ['file-for-each-machine', /kiln-3\/compose.yaml' up -d$/m],
    ['scaled-as-the-readme-says', / up -d .*--scale watch=3/],
    ['build-fills-in-a-template', /a-template' && docker compose up -d --build/],
  ])('of %s', (name, expected) => {
    const repaired = repairSample(`test/deployments/${name}`);
    expectSameServices(repaired);
    expect(repaired.commands.join('\n')).toMatch(expected);
  });

  const same = (text) => text;
  test.each([
    ['another file name', 'compose.ha.yaml', same, {}, {}],
    [
      'a chosen profile',
      "it's/compose.yaml",
      (text) => text.replaceAll('    image', '    profiles: [ha]\n    image'),
      {},
      {},
    ],
    [
      'an override',
      'a/compose.yaml',
      same,
      { 'a/compose.override.yaml': 'services: { web: { image: nginx } }' },
      {},
    ],
    [
      'a given file and profile',
      'a/compose.yaml',
      same,
      { 'b.yaml': 'services: { web: { image: nginx, profiles: [p] } }' },
      { file: ['b.yaml'], profile: ['p'] },
    ],
    [
      'COMPOSE_FILE',
      'a/b/ha.yaml',
      same,
      { 'a/.env': 'COMPOSE_FILE=b/ha.yaml\nCOMPOSE_PROJECT_NAME=shop\n' },
      {},
    ],
    ['$PWD', 'a b/compose.yaml', (text) => text.replaceAll('./', '$PWD/'), {}, {}],
  ])('with %s', (_, file, edit, files, options) => {
    const text = edit(readFileSync(`${commandProject({ sentinels: 2 })}/compose.yaml`, 'utf8'));
    const folder = writeFiles({
      ...OTHER,
      ...files,
      [file]: text,
      [`${dirname(file)}/sentinel.conf`]: SENTINEL_CONF,
    });
    const repaired = repair(folder, file.split('/')[0], options);
    expectSameServices(repaired);
    const { name, services } = JSON.parse(configsOf(repaired.commands, '--format json')[0]);
    expect(name).toBe(repaired.project.name);
    expect(readFileSync(services['sentinel-3'].volumes[0].source, 'utf8')).toContain('sentinel monitor');
  });

  const samples = ['test/deployments', 'examples'].flatMap((folder) =>
    readdirSync(folder, { withFileTypes: true }).flatMap((each) =>
      each.isDirectory() ? `${folder}/${each.name}` : [],
    ),
  );
  test.for(shareOf(samples, 12))('of the sample %s', (sample, { skip }) => {
    expectSameServices(repairSample(sample) ?? skip('no Compose project with a repair'));
  });
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const PROJECT = readFileSync(
  'test/conformance/docker/projects/sentinels-without-volumes/compose.yaml',
  'utf8',
);
const WAIT = 'depends_on: { r1: { condition: service_healthy } }';
const SYNCED = 'redis-cli role | grep -q master || redis-cli info | grep -q master_link_status:up';

function load(check, project = PROJECT) {
  const services = `  ${WAIT}\nservices:\n  r1:\n    healthcheck: { test: "${check}" }\n    configs: [{ source: health, target: /health.sh }]\n`;
  const folder = writeFiles({
    'compose.yaml': `${project.replace('services:\n  r1:\n', services)}configs: { health: { file: health.sh } }\n`,
    'health.sh': 'case $(redis-cli role | head -1) in master) exit 0;; *) exit 1;; esac\n',
  });
  return prepare(folder).scenario.deployment;
}

test.each([
  ['redis-cli set health 1 | grep OK', 'master'],
  ['sh /health.sh', 'master'],
  ['if redis-cli info | grep -q role:master; then exit 0; else exit 1; fi', 'master'],
  ['redis-cli role | grep -q slave && exit 1 || exit 0', 'master'],
  ['redis-cli --raw incr ping', 'running'],
  [SYNCED, 'running'],
])('the health check "%s" passes in the state %s', (check, state) => {
  const deployment = load(check);
  expect(deployment.sentinels[0]!.lifecycle?.dependsOn).toEqual({ r1: state });
  expect(notCheckedOf(deployment)).toEqual([]);
});

test('a server that waits for the link of a replica is named, as it may be that master', () => {
  const deployment = load(SYNCED, PROJECT.replace('  r2:\n', `$&    ${WAIT}\n`));
  expect(notCheckedOf(deployment)).toMatchObject([{ code: 'not-checked/depends_on' }]);
});

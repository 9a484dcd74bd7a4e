/** A real Sentinel of Valkey 9.2.2 exits in a folder of root, and one of Redis 8.12.2 cannot save its state. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withServer } from '../../../src/domain/deployment/changes/serverChange.ts';
import { refusesConfigFile } from '../../../src/domain/deployment/versions/versions.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { copyOf } from '../../support/editedExamples.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function project(tag: string, path: string, steps: string, program = 'valkey-server') {
  const folder = copyOf('ci', [
    [/&sentinel\n.*\n(.*\n).*\n/g, '&sentinel\n  build: ./redis\n$1'],
    ['redis:7.0', `valkey/valkey:${tag}`],
    [/"\.\/redis:\/etc\/redis:ro", "sentinel-/g, '"sentinel-'],
  ]);
  const command = JSON.stringify([program, path, '--sentinel']);
  writeFileSync(
    `${folder}/redis/Dockerfile`,
    `FROM valkey/valkey:${tag}\nCOPY sentinel.conf ${path}\n${steps}\nCMD ${command}\n`,
  );
  return folder;
}

const FILE = '/etc/valkey/sentinel.conf';
const OWN_FILE = `RUN chown valkey:valkey ${FILE}`;

test.each([
  [FILE, OWN_FILE, true],
  [FILE, 'RUN chown -R valkey /etc/valkey/*', true],
  [FILE, `${OWN_FILE} && chmod 755 /etc/valkey && chown valkey /var/log`, true],
  ['/etc/sentinel.conf', 'COPY --chown=valkey sentinel.conf /etc/sentinel.conf', true],
  [FILE, 'RUN chown -R valkey:valkey /etc/valkey/', false],
  [FILE, `${OWN_FILE} \\\n  /etc/valkey`, false],
  [FILE, `${OWN_FILE} && chmod 777 /etc/valkey`, false],
  [FILE, 'ENV CONF=/etc/valkey\nRUN chown -R valkey "$CONF"', false],
  [FILE, 'RUN chown -R valkey /etc/valk*', false],
  [FILE, 'COPY --chmod=777 . /etc/valkey', false],
  [FILE, 'WORKDIR /etc/valkey', false],
  ['/data/sentinel.conf', 'RUN chown valkey /data/sentinel.conf', false],
  ['/tmp/sentinel.conf', 'RUN chown valkey /tmp/sentinel.conf', false],
])('%s after %j: the folder is closed: %s', (path, steps, isClosed) => {
  const { sentinels } = prepare(project('9.0.3', path, steps)).scenario.deployment;
  expect(sentinels.map(({ hasClosedFolder = false }) => hasClosedFolder)).toEqual(Array(3).fill(isClosed));
});

test.each([
  ['WORKDIR /app\nCOPY --chown=valkey sentinel.conf .\nUSER valkey', true],
  ['USER valkey\nWORKDIR /app\nCOPY --chown=valkey sentinel.conf .', false],
  ['COPY --chown=valkey sentinel.conf /app/\nWORKDIR /app\nUSER valkey', false],
])('a folder belongs to whoever created it: %j', (steps, isClosed) => {
  const folder = project('9.0.3', '/app/sentinel.conf', '');
  const command = 'CMD ["valkey-server", "/app/sentinel.conf", "--sentinel"]';
  writeFileSync(`${folder}/redis/Dockerfile`, `FROM valkey/valkey:9.0.3\n${steps}\n${command}\n`);
  expect(prepare(folder).scenario.deployment.sentinels[0].hasClosedFolder === true).toBe(isClosed);
});

test('root writes to any folder', () => {
  const { sentinels } = prepare(project('9.2.2', FILE, '', 'valkey-sentinel')).scenario.deployment;
  expect(sentinels[0]!.hasClosedFolder).toBeUndefined();
});

test.each([
  ['9.2.2', [], 'sentinel-config-not-writable', 'error'],
  ['9.0.3', [], 'sentinel-state-lost', 'warning'],
  ['9.0.3', ['--change', 'server=valkey:9.2'], 'sentinel-config-not-writable', 'error'],
])('Valkey %s %j has %s', { tags: 'long' }, async (tag, flags, rule, severity) => {
  const { findings } = parseOutput(await runCli(['check', project(tag, FILE, OWN_FILE), '--json', ...flags]));
  expect(findings.filter((each) => each.rule.startsWith('sentinel-'))).toMatchObject([{ rule, severity }]);
});

test('S-PERSIST-8: the Sentinels of a variant on Valkey 9.2 exit', () => {
  const prepared = prepare(project('9.0.3', FILE, OWN_FILE));
  const { deployment } = withServer(prepared.scenario.deployment, 'valkey:9.2');
  const { failovers } = simulate({ ...prepared, scenario: { ...prepared.scenario, deployment } }, 1).document;
  expect(failovers).toEqual([]);
  expect(simulate(prepared, 1).document.failovers).toHaveLength(1);
});

test('explain knows the line of such a Sentinel', async () => {
  const log = `${copyOf('ci', [])}/sentinel.log`;
  appendFileSync(
    log,
    '1:X 10 Jan 2027 11:47:11.681 # Sentinel config dir /etc is not writable: Permission denied. Exiting...\n',
  );
  expect((await runCli(['explain', log, '--json'])).out).toContain('"sentinel-config-not-writable"');
});

const podWith = (securityContext: string, mount: string) => `
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      initContainers:
        - name: setup
          image: valkey/valkey:9.0.3
          command: [sh, -c, "echo sentinel monitor main 127.0.0.1 6379 1 > /work/sentinel.conf"]
          volumeMounts: [{ name: work, mountPath: /work }]
      containers:
        - { name: server, image: "valkey/valkey:9.0.3" }
        - name: sentinel
          image: valkey/valkey:9.0.3
          command: [valkey-sentinel, /etc/valkey/sentinel.conf]
          securityContext: { ${securityContext} }
          volumeMounts: [{ name: work, ${mount} }]
      volumes: [{ name: work, emptyDir: {} }]
`;
const FILE_MOUNT = `mountPath: ${FILE}, subPath: sentinel.conf`;

test.each([
  ['readOnlyRootFilesystem: true', FILE_MOUNT, true],
  ['runAsUser: 999', FILE_MOUNT, true],
  ['runAsUser: 0', FILE_MOUNT, false],
  ['readOnlyRootFilesystem: true, runAsUser: 999', 'mountPath: /etc/valkey', false],
])('in a pod with %s and %s, a Sentinel of Valkey 9.2 exits: %s', (securityContext, mount, exits) => {
  const folder = writeFiles({ 'store.yaml': podWith(securityContext, mount) });
  const { deployment } = withServer(prepare(`${folder}/store.yaml`).scenario.deployment, 'valkey:9.2');
  expect(refusesConfigFile(deployment.sentinels[0])).toBe(exits);
});

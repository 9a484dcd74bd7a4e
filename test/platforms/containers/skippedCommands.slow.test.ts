import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { runCli } from '../../support/cli.ts';
import { composeProject } from '../runtime/clusters.ts';

const projectWith = (line) =>
  composeProject(
    { r3: { image: 'redis:7.0', command: 'bash /in/start.sh' } },
    {
      'in/start.sh': `set -eo pipefail\necho replicaof r1 6379 > r.conf\n${line}\nexec redis-server r.conf $MORE\n`,
    },
  );

function notCheckedIn(line) {
  const { redis, notes } = loadDeployment(projectWith(line));
  expect(redis.find(({ name }) => name === 'r3')!.config.replicaof).not.toBeNull();
  return notes.flatMap(({ notChecked }) => notChecked ?? []);
}

test.each([
  'chmod -v 600 r.conf; chown -Rv redis .; cp -u /in/start.sh copy; ln -sv copy link',
  'ls -l | head; ls -lS --color=auto; stat r.conf; mount | wc -l; lscpu',
  'echo "disk: $(df -h | tail -n 1)" >&2',
  'log() { printf "%s\\n" "$*"; }; kb=$(du -sk . | cut -f1); log "$((kb / 1024)) MB at $EPOCHSECONDS"',
  'df | grep data || true',
  'ls -lX --group-directories-first; du --apparent-size .; bash --version; sed --version; openssl version',
  'date --rfc-3339=seconds; cat -A r.conf; cp -Pt /tmp r.conf; mv -T /tmp/r.conf r.conf',
  'uname -a | tee -a start.log',
  'cat /proc/meminfo /etc/os-release',
  'redis-server --version | grep -q v=7.0; redis-sentinel -v',
  '[ "$(id -u)" != 0 ] || exec setpriv --reuid=redis --clear-groups -- bash "$0"',
])('needs no warning: %s', (line) => {
  expect(notCheckedIn(line)).toEqual([]);
});

test.each([
  'dd if=/dev/zero of=pad count=1',
  '. /etc/os-release',
  'perl -e 1 || exit 1',
  'find . -mtime +7 -delete',
  'df | grep data',
  'perl -e 1 > r.conf || echo replicaof r1 6379 > r.conf',
  'set -- $(df); [ $# = 1 ] || MORE="--port 1"',
  'export $(sort -h /dev/null)',
  `set +e; df | grep -q x; [ \${PIPESTATUS[1]} = 0 ] || MORE="--port 1"`,
  'MORE="--io-threads $(getconf _NPROCESSORS_ONLN)"',
  'grep MemTotal /proc/meminfo | cut -c 10- > kb; echo "maxmemory $(cat kb)kb" >> r.conf',
  'set +e; perl -e 1 > r.conf; MORE="--replicaof r1 6379"',
  'if [ "$(df | wc -l)" -lt 2 ]; then exit 1; fi',
  '[[ $(uname -r) == 3.* ]] && exit 1',
  'set +e; sort -h r.conf; [ $? = 0 ] || MORE="--port 1"',
  'while [ "$(du -s .)" ]; do sleep 1; done',
  'case $(uname -r) in 3.*) MORE="--port 1";; esac',
  'df | while read -r a; do :; done',
  'echo "# $(uname -r)" >> r.conf',
  'cp -u /in/start.sh /in/start.sh || :',
  `echo ${'a'.repeat(50)} | grep -iE '(a+)+b'`,
])('is not checked: %s', (line) => {
  expect(notCheckedIn(line)).toContainEqual(expect.stringMatching(/^script\/\w/));
});

test.each([
  'MORE="--maxmemory $(($(df | wc -l) * 2))"',
  'perl -e 1 > r.conf',
  'sort -h r.conf > new; mv new r.conf',
  'sed -i "s/6379/$(ulimit -n)/" r.conf',
  'cat >> r.conf <<END\nmaxclients $(ulimit -n)\nEND',
])('is refused, because the server needs it: %s', (line) => {
  expect(() => notCheckedIn(line)).toThrow(/could not simulate r3: it uses/);
});

test('a restart goes on after the command too', async () => {
  const cwd = projectWith('mkfifo pipe; [ ! -f seen ] || MORE="--replica-priority 7"; touch seen');
  writeFileSync(
    `${cwd}/s.yaml`,
    'deployment: .\nduration: 9s\ntimeline:\n- {at: 1s, kill: r3}\n- {at: 2s, start: r3}\n- {at: 6s, command: [r3, config, get, replica-priority]}\n',
  );
  const { out, err } = await runCli(['run', 's.yaml', '--json'], { cwd });
  expect(out + err).toMatch(/"replica-priority",\s*"7"/);
  expect(out).toContain('a command of r3 is not simulated');
});

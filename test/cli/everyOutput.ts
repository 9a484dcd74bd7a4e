/** Runs every command in every output format, and collects all that it prints and writes. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { DEFAULT_PRESET, PRESETS } from '../../src/experiment/faults/yearlyRates.ts';
import { runCli } from '../support/cli.ts';
import { unpacked } from '../support/everyFormat.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { hasProgram } from '../support/programs.ts';
import { startNode, stopAllNodes } from '../support/realNodes.ts';
import { runInFormats } from '../support/stages.ts';

const CLI = resolve('dist/cli.js');

const NO_FAULTS = Object.fromEntries(PRESETS[DEFAULT_PRESET].map(({ name }) => [name, 0]));

const compose = (password) => `services:
  master:
    image: redis:7.0
    command: redis-server /etc/master.conf --appendonly yes --replica-announce-ip master
    volumes: ["./master.conf:/etc/master.conf"]
    healthcheck: { test: [CMD, redis-cli, -a, "\${REDIS_PASSWORD}", ping] }
  replica:
    image: redis:7.0
    command: redis-server --appendonly yes --replicaof master 6379 --requirepass \${REDIS_PASSWORD} --masterauth \${REDIS_PASSWORD}
  sentinel:
    image: redis:7.0
    command: redis-sentinel /data/sentinel.conf
    volumes: ["./sentinel:/data"]
  app:
    image: example/app
    environment: { REDIS_URL: "redis://:${password}-url@master:6379" }
`;

const scenario = (name, password, source) => `# The password is ${password}.
name: ${JSON.stringify(name)}
about: ${JSON.stringify(name)}
${source}
duration: 8s
clients:
  - { name: app, write: 500ms, password: ${password} }
  - { name: mistaken, write: 500ms, password: ${password}-wrong }
  - { name: library, write: 500ms, like: ioredis, options: { password: ${password} } }
timeline:
  - { at: 0s, command: [master, CONFIG, GET, requirepass] }
  - { at: 0s, command: [master, ACL, LIST] }
  - { at: 0s, command: [master, ACL, SETUSER, extra, "on", ">${password}-new"] }
  - { at: 0s, command: [master, HELLO, 2, AUTH, default, ${password}] }
  - { at: 0s, command: [replica, CONFIG, SET, masterauth, ${password}] }
  - { at: 0s, command: [sentinel, SENTINEL, SET, mymaster, auth-pass, ${password}] }
  - { at: 0s, redis-cli: [master, -a, ${password}, SET, a, b] }
  - { at: 1s, kill: master }
expect: [{ failover: false }]
`;

const topology = (password) => `topology:
  redis:
    master: [requirepass ${password}, masterauth ${password}]
    replica: [requirepass ${password}, masterauth ${password}, replicaof master 6379]
  sentinels:
    sentinel:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster master 6379 1
      - sentinel auth-pass mymaster ${password}
      - sentinel down-after-milliseconds mymaster 1000`;

const commands = (password) => `cat .env master.conf sentinel/sentinel.conf
docker compose config
docker compose exec master redis-cli -a ${password} CONFIG GET requirepass
docker compose exec master redis-cli -a ${password} ACL LIST
docker compose exec master redis-cli -u redis://default:${password}@master PING
docker compose exec master redis-cli AUTH ${password}-typed
docker compose exec -e REDISCLI_AUTH=${password} replica redis-cli CONFIG SET masterauth ${password}-set
`;

const log = (name, password) =>
  [
    'Sentinel ID is 0123456789012345678901234567890123456789',
    '+monitor master mymaster 10.0.0.1 6379 quorum 1',
    `+set master mymaster 10.0.0.1 6379 auth-pass ${password}-log`,
    '+sdown master mymaster 10.0.0.1 6379',
    `requirepass ${password}-log`,
    name.replaceAll('\n', ' '),
  ]
    .map((text, index) => `1:X 05 Jan 2026 10:00:0${index}.000 # ${text}\n`)
    .join('');

/** `name` is also the name of the deployment's folder. Every password begins with `password`. */
function inputs(name, password) {
  return {
    [`${name}/.env`]: `REDIS_PASSWORD=${password}\n`,
    [`${name}/compose.yaml`]: compose(password),
    [`${name}/master.conf`]: `requirepass ${password}\nuser app on >${password}-acl ~* +@all\n`,
    [`${name}/sentinel/sentinel.conf`]: `sentinel resolve-hostnames yes
sentinel monitor mymaster master 6379 1
sentinel auth-pass mymaster ${password}
sentinel sentinel-pass ${password}-peer
sentinel down-after-milliseconds mymaster 1000
sentinel failover-timeout mymaster 10000
sentinel announce-hostnames yes
`,
    [`${name}/RUNBOOK.md`]: `# Runbook\n\n## ${name.replaceAll('\n', ' ')}\n\n\`\`\`sh\n${commands(password)}\`\`\`\n`,
    'invalid/redis.conf': `requirepass ${password}-a ${password}-b\nmasterauth "${password}-c\nrequirepas ${password}-d\nuser app on >${password}-e nonsense\n`,
    'invalid/sentinel.conf': `sentinel auth-pass other ${password}-f\n`,
    'referring.yaml': scenario(name, password, `deployment: ${JSON.stringify(`./${name}`)}`),
    'inline.yaml': scenario(name, password, topology(password)),
    'faults.yaml': JSON.stringify({ ...NO_FAULTS, crash: { perYear: 4, length: '10s' } }),
    'rules.yml': `groups: [{ name: g, rules: [{ alert: ${JSON.stringify(name)}, expr: redis_up == 0 }] }]\n`,
    [`${name}.log`]: log(name, password),
  };
}

/**
 * The calls of each command, in the order in which they run. A list is a call and the formats of its result.
 * `NAME`, `PASSWORD` and `SENTINEL` are replaced.
 */
export const CALLS = {
  run: [
    'NAME --verbose --client ioredis_{_password:_PASSWORD-option_}',
    'NAME --json --change requirepass=PASSWORD-change',
    'referring.yaml --verbose --out run.json',
    'inline.yaml --runs 2 --json',
    'inline.yaml --trace messages',
  ],
  check: [
    'NAME --verbose --fix --errors-only --save saved',
    ...['json', 'sarif', 'junit', 'github'].map((format) => `NAME --format ${format}`),
    'invalid --verbose',
  ],
  test: [
    'NAME --runs 2 --workers 1 --junit junit.xml',
    'NAME --baseline example:basic --runs 1 --workers 1 --md',
    'referring.yaml --faults none --runs 1 --workers 1 --json',
  ],
  survive: [['NAME --runs 1', '--verbose --html survive.html', '--json']],
  explore: [
    [
      'NAME --vary masterauth=PASSWORD-one,PASSWORD-two --faults faults.yaml --runs 1 --workers 1',
      '--verbose --html study.html',
      '--csv',
      '--md',
      '--json --html linked.html --lab-site http://localhost/lab.html',
    ],
    'NAME --faults faults.yaml --shard 1/20 --runs 1 --workers 1',
  ],
  worker: ['unknown://user:PASSWORD-queue@'],
  explain: ['referring.yaml --verbose', 'run.json --json'],
  lab: ['referring.yaml --export lab.html', 'run.json --export stored.html'],
  import: ['NAME.log --verbose --out imported.json'],
  compare: ['run.json referring.yaml --runs 2 --all'],
  alerts: [['rules.yml referring.yaml --runs 1 --metrics metrics.txt', '--verbose', '--json']],
  rehearse: [['NAME/RUNBOOK.md', '--verbose --html runbook.html', '--md', '--json']],
  shell: ['NAME', 'inline.yaml'],
  serve: ['referring.yaml', 'NAME --json'],
  snapshot: ['--verbose', '--json'].map(
    (flag) => `redis://:PASSWORD@SENTINEL --out snapshot --timeout 60s ${flag}`,
  ),
};

/** Starts a real master and Sentinel, and returns the Sentinel's address. */
async function startSentinel(password) {
  const master = await startNode(`requirepass ${password}\nmasterauth ${password}-real`);
  const { port } = await startNode(
    `requirepass ${password}\nsentinel monitor m 127.0.0.1 ${master.port} 1\nsentinel auth-pass m ${password}`,
  );
  return `127.0.0.1:${port}`;
}

/** These use signals, sockets or standard input. */
const NEEDS_PROCESS = ['serve', 'shell', 'snapshot', 'worker'];

export async function call(folder, args, input) {
  if (!NEEDS_PROCESS.includes(args[0])) return runCli(args, { cwd: folder });
  const options = { cwd: folder, maxBuffer: 1 << 28, env: { NO_COLOR: '1' } };
  return new Promise((done) => {
    const child = execFile(process.execPath, [CLI, ...args], options, (error, out, err) =>
      done({ status: error === null ? 0 : (error.code ?? Number.POSITIVE_INFINITY), out, err }),
    );
    if (args[0] === 'serve') child.stdout.once('data', () => child.kill('SIGTERM'));
    if (args[0] === 'shell') child.stdin.write(input);
    child.stdin.end();
  });
}

/** Returns the result of each call, and the text of each file that the calls wrote. */
export async function everyOutput(name, password) {
  const given = inputs(name, password);
  const folder = writeFiles(given);
  const sentinel = hasProgram('redis-server') ? await startSentinel(password) : null;
  const fill = (word) =>
    word
      .replaceAll('_', ' ')
      .replaceAll('PASSWORD', password)
      .replace('SENTINEL', sentinel)
      .replace('NAME', () => name);
  const calls = [];
  for (const [command, lines] of Object.entries(CALLS)) {
    if (command === 'snapshot' && sentinel === null) continue;
    for (const [index, entry] of lines.entries()) {
      const [line, ...formats] = [entry].flat();
      const args = [command, ...line.split(' ').map(fill)];
      const results =
        formats.length === 0
          ? [await call(folder, args, `${commands(password)}save session-${index}.yaml\n`)]
          : await runInFormats(
              args,
              formats.map((flags) => flags.split(' ')),
              { cwd: folder },
            );
      for (const [at, result] of results.entries())
        calls.push({ line: [command, line, formats[at] ?? []].flat().join(' '), ...result });
    }
  }
  await stopAllNodes();
  const files = readdirSync(folder, { recursive: true })
    .filter((file) => !Object.hasOwn(given, file) && statSync(join(folder, file)).isFile())
    .map((file) => {
      const text = readFileSync(join(folder, file), 'utf8');
      return { file, text: [text, ...unpacked(text)].join('\n') };
    });
  return { calls, files };
}

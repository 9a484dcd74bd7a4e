/** Builds a valid command line for every flag that a command's `--help` lists. */

import { defineCommands } from '../../src/cli/parseArguments.ts';
import { COMMANDS } from '../../src/main.ts';

const LOG_TIME = '23 Nov 2026 21:14:40.000';

/** The files that the command lines read, by their path in the working folder. */
export const INPUT_FILES = {
  'more.yml': 'services: {}\n',
  'names.yaml': '10.0.0.1:6379: first\n',
  'rules.yml': 'groups: [{ name: redis, rules: [{ alert: Down, expr: redis_up == 0 }] }]\n',
  'runbook.md': '# Look\n\n```bash\nredis-cli -h 10.0.0.1 ping\ndocker ps\n```\n',
  'real.json': '{ "durationMs": 1000, "events": [] }\n',
  's1.log': ['+new-epoch 1', '+try-failover master m 10.0.0.1 6379']
    .map((message) => `1:X ${LOG_TIME} # ${message}\n`)
    .join(''),
  'scenario.yaml': `topology:
  redis: { r1: [] }
  sentinels: { s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 1] }
duration: 1s
`,
  'conf/a.conf': 'port 6379\nprotected-mode no\n',
  'conf/b.conf': 'port 6379\nprotected-mode no\nreplicaof 10.0.0.1 6379\n',
  'conf/s.conf': 'port 26379\nsentinel monitor m 10.0.0.1 6379 1\nsentinel down-after-milliseconds m 5000\n',
};

/** The folder to which a test copies the example deployment. */
export const DEPLOYMENT = 'deployment';

/** The arguments of each command, with few runs. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  run: DEPLOYMENT,
  check: DEPLOYMENT,
  test: `${DEPLOYMENT} --runs 1`,
  survive: `${DEPLOYMENT} --runs 1`,
  explore: `${DEPLOYMENT} --runs 1 --vary parallel-syncs=1`,
  worker: 'redis://127.0.0.1',
  explain: DEPLOYMENT,
  lab: DEPLOYMENT,
  import: 's1.log',
  compare: 'real.json scenario.yaml --runs 1',
  alerts: `rules.yml ${DEPLOYMENT} --runs 1`,
  rehearse: `runbook.md ${DEPLOYMENT}`,
  shell: DEPLOYMENT,
  serve: DEPLOYMENT,
  snapshot: 'rediss://127.0.0.1',
};

/** The value of each flag, followed by any flags that it needs. `command --flag` takes precedence. */
export const VALUES: Readonly<Record<string, readonly string[]>> = {
  '--about': ['--property', 'no-lost-write'],
  '--accept': ['0a1b2c3d', '--baseline', DEPLOYMENT],
  '--at': ['1s'],
  '--baseline': [DEPLOYMENT],
  '--cacert': ['ca.pem'],
  '--cert': ['cert.pem', '--key', 'key.pem'],
  '--change': ['down-after-milliseconds=2s'],
  '--client': ['ioredis'],
  '--except': ['crash'],
  '--export': ['lab.html'],
  '--fail-on': ['error'],
  '--failover': ['1'],
  '--fault': ['pause @master for 1s'],
  '--faults': ['crash'],
  'explore --faults': ['kubernetes'],
  '--file': ['more.yml'],
  '--format': ['sarif'],
  '--from': ['-1s'],
  'explore --from': ['part.json'],
  '--hosts': ['a=10.0.0.1,b=10.0.0.2,s=10.0.0.3'],
  '--html': ['report.html'],
  '--junit': ['report.xml'],
  '--key': ['key.pem', '--cert', 'cert.pem'],
  '--lab-site': ['https://example.org/lab/index.html'],
  '--least': ['50'],
  '--map': ['10.0.0.1:6379=127.0.0.1:7001'],
  '--max-faults': ['2'],
  'test --md': ['--baseline', DEPLOYMENT],
  '--metrics': ['metrics.txt'],
  '--name': ['10.0.0.1:6379=first'],
  '--names': ['names.yaml'],
  '--offset': ['s1.log=5ms'],
  '--on': ['redis://127.0.0.1'],
  '--out': ['out.json'],
  'explore --out': ['out'],
  'test --out': ['out'],
  '--port': ['8080'],
  '--property': ['no-lost-write'],
  '--require': ['downtime within 60s'],
  '--runs': ['2'],
  '--profile': ['extra'],
  '--save': ['saved'],
  '--seed': ['2'],
  '--set': ['run.redis-replica-2=off'],
  '--shard': ['1/100'],
  '--sni': ['redis.test'],
  '--speed': ['10'],
  '--time': ['1s'],
  '--timeout': ['1s'],
  '--to': ['1s'],
  '--trace': ['messages'],
  '--vary': ['quorum=1'],
  '--workers': ['1'],
  '--errors-only': ['--fix'],
  '--yes': ['--fix'],
  '--zero': [LOG_TIME],
  '--zone': ['+02:00'],
};

/** Flags that need another target than a Compose project, or none. */
const TARGETS: Readonly<Record<string, string>> = { '--hosts': 'conf', '--glossary': '' };

export interface ListedFlag {
  readonly command: string;
  readonly flag: string;
  /** The command line without the flag. */
  readonly plain: readonly string[];
  readonly args: readonly string[];
}

export const LISTED_FLAGS: readonly ListedFlag[] = defineCommands(COMMANDS).program.commands.flatMap(
  (definition) => {
    const command = definition.name();
    return definition.options
      .filter(({ hidden }) => !hidden)
      .map(({ long }) => {
        const flag = long!;
        const target = TARGETS[flag] ?? DEPLOYMENT;
        const wordsWith = (path: string) => [
          command,
          ...ARGUMENTS[command]!.replace(DEPLOYMENT, path).split(' ').filter(Boolean),
        ];
        return {
          command,
          flag,
          plain: wordsWith(target || DEPLOYMENT),
          args: [...wordsWith(target), flag, ...(VALUES[`${command} ${flag}`] ?? VALUES[flag] ?? [])],
        };
      });
  },
);

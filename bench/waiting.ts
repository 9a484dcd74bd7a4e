/**
 * How long users wait, in processor time: `npx tsx bench/waiting.ts [COMMIT or BUILD] [rounds] [pattern of titles]`. It
 * compares with the last release by default. It reads /proc, so it needs Linux, and keeps each command on one core, so that
 * no workers start. The gate needs helm.
 */
import { execFileSync, spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

import { buildCheckout, buildCommit, LAST_RELEASE } from './comparison/builds.ts';

const [against = LAST_RELEASE, rounds = '3', filter = ''] = process.argv.slice(2);
const builds = [buildCheckout(), existsSync(against) ? against : buildCommit(against)];
const scratch = mkdtempSync(join(tmpdir(), 'sentinelsim-bench-'));
const TICKS_PER_SECOND = 100;
const STAY = '--import=data:text/javascript,process.stdin.resume()';

interface Usage {
  readonly seconds: number;
  readonly peakMb: number;
}

/** Measures until the output matches `end`. Before each further match, it calls an edit and begins anew. */
async function measure(cwd: string, args: string[], end: RegExp, edits: (() => void)[] = []): Promise<Usage> {
  const child = spawn('taskset', ['-c', '0', process.execPath, STAY, ...args], { cwd });
  const read = (file: string) => readFileSync(`/proc/${child.pid}/${file}`, 'utf8');
  const seconds = () =>
    read('stat')
      .split(' ')
      // With the children that have ended, such as helm.
      .slice(13, 17)
      .reduce((sum, ticks) => sum + Number(ticks) / TICKS_PER_SECOND, 0);
  let [output, before] = ['', 0];
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += text;
    });
  try {
    for (const edit of [() => {}, ...edits]) {
      [output, before] = ['', seconds()];
      edit();
      while (!end.test(output)) {
        if (child.exitCode !== null || /error:/.test(output)) throw new Error(output);
        await setTimeout(20);
      }
    }
    return { seconds: seconds() - before, peakMb: Number(/VmHWM:\s*(\d+)/.exec(read('status'))![1]) / 1024 };
  } finally {
    child.kill();
  }
}

/** Three servers in each group, and three Sentinels for all. */
function writeGroups(count: number): string {
  const folder = join(scratch, `groups-${count}`);
  mkdirSync(folder);
  for (let group = 1; group <= count; group++)
    for (const node of [1, 2, 3]) {
      const master = `10.7.${group}.1 6379`;
      const server = `bind 10.7.${group}.${node}\nprotected-mode no\nappendonly yes\n${node > 1 ? `replicaof ${master}\n` : ''}`;
      const settings = [
        `monitor m${group} ${master} 2`,
        `down-after-milliseconds m${group} 5000`,
        `failover-timeout m${group} 20000`,
      ];
      writeFileSync(join(folder, `redis-${group}-${node}.conf`), server);
      writeFileSync(
        join(folder, `sentinel-${node}.conf`),
        `bind 10.7.0.${node}\nsentinel ${settings.join('\nsentinel ')}\n`,
        { flag: 'a' },
      );
    }
  return folder;
}

/** examples/kubernetes as a chart in a repository, with one edited value. */
function writeChart(): void {
  const folder = join(scratch, 'chart');
  const manifests = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
  const git = (...args: string[]) => execFileSync('git', args, { cwd: folder });
  mkdirSync(join(folder, 'templates'), { recursive: true });
  writeFileSync(join(folder, 'Chart.yaml'), 'apiVersion: v2\nname: redis\nversion: 1.0.0\n');
  writeFileSync(
    join(folder, 'templates/redis.yaml'),
    manifests.replace('mymaster 5000', 'mymaster {{ .Values.downAfter }}'),
  );
  writeFileSync(join(folder, 'values.yaml'), 'downAfter: 5000\n');
  git('init', '--quiet');
  git('add', '.');
  git(
    '-c',
    'user.name=bench',
    '-c',
    'user.email=bench@example.com',
    'commit',
    '--quiet',
    '--message=Add the chart',
  );
  writeFileSync(join(folder, 'values.yaml'), 'downAfter: 4000\n');
}

type Row = (build: string) => Promise<Usage>;

const command =
  (line: string, end = /^Next /m, edits: (() => void)[] = []): Row =>
  (build) =>
    measure(
      scratch,
      [resolve(build, 'dist/cli.js'), ...line.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''))],
      end,
      edits,
    );

/** A whole process, with its start. Each case has another setting, and simulates a crash and one minute. */
const hundredCases =
  (from?: string): Row =>
  (build) => {
    const script = `import { defineCluster } from '${pathToFileURL(resolve(build, 'dist/src/index.js'))}';
      for (let seed = 0; seed < 100; seed++) {
        const run = defineCluster({ from: ${JSON.stringify(from && resolve(from))}, downAfter: 2000 + 37 * seed }).start({ seed });
        run.inject({ crash: '@master' });
        run.advance('1m');
        run.summary();
      }
      console.log('done');`;
    writeFileSync(join(scratch, 'cases.mjs'), script);
    return measure(scratch, ['cases.mjs'], /^done/m);
  };

writeChart();
cpSync('examples/basic', join(scratch, 'watched'), { recursive: true });
const setBacklog = (size: string) => () => {
  for (const node of [1, 2, 3])
    writeFileSync(join(scratch, `watched/redis-${node}.conf`), `repl-backlog-size ${size}\n`, { flag: 'a' });
};

const BOTH: Record<string, Row> = {
  'test basic': command('test example:basic'),
  'test recommended': command('test example:recommended'),
  'survive recommended': command('survive example:recommended'),
  '100 cases, built-in': hundredCases(),
  '100 cases, recommended': hundredCases('examples/recommended'),
  '100 cases, kubernetes': hundredCases('examples/kubernetes'),
  'test redis-ha, the Cause': command('test example:redis-ha', /^Cause /m),
  'test redis-ha, the end': command('test example:redis-ha'),
  'gate on a chart': command('test chart --baseline HEAD'),
  'first failure': command(
    'test example:basic --change sentinels=5 --change quorum=3 --change sites=2',
    /^(FAIL|Found a failure)/m,
  ),
};
const OWN: Record<string, Row> = {
  'third test of --watch': command('test watched --watch', /^Watching/m, ['32mb', '48mb'].map(setBacklog)),
  'size: 1 group': command(`test ${writeGroups(1)}`),
  'size: 10 groups': command(`test ${writeGroups(10)}`),
  'size: 18 nodes': command('test example:basic --change replicas=8 --change sentinels=9 --change quorum=5'),
  'limit of down-after': command(
    'explore example:basic --vary down-after-milliseconds=1s..30s --fault "pause @master for 3s" --require "no failover"',
  ),
  'limit of the backlog': command(
    'explore example:basic --change load=2mb/s --vary repl-backlog-size=1mb..1gb --fault "partition redis-2 for 90s" --require "no full resync"',
  ),
  'survive, down-after 2 h': command('survive example:basic --change down-after-milliseconds=2h --runs 1'),
};

try {
  for (const [title, row] of Object.entries({ ...BOTH, ...OWN }).filter(([each]) => each.match(filter))) {
    const sides = builds.slice(0, title in BOTH ? 2 : 1).map((build) => ({ build, usages: [] as Usage[] }));
    for (let round = 0; round < Number(rounds); round++)
      for (const { build, usages } of sides) usages.push(await row(build));
    const medians = sides.map(
      ({ usages }) => usages.sort((a, b) => a.seconds - b.seconds)[usages.length >> 1]!,
    );
    const cells = medians.map(({ seconds, peakMb }) => `${seconds.toFixed(1)} s, ${Math.round(peakMb)} MB`);
    const [own, other] = medians;
    const ratio = other === undefined ? '' : `, ${(own!.seconds / other.seconds).toFixed(2)} times as long`;
    process.stdout.write(`${title}: ${cells.join(' against ')}${ratio}\n`);
  }
} finally {
  rmSync(scratch, { recursive: true });
}

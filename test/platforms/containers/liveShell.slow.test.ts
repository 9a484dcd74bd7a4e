// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are shell scripts
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadShell } from '../../../src/platforms/containers/live/loadShell.ts';
import { cachedSteps } from '../../../src/platforms/containers/live/stepCache.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { bulk, failure, replies, runLive } from './liveScripts.ts';

const OK = { kind: 'status', text: 'OK' };
const bash = (text, options) => runLive(['bash', '-c', text], options);
const toQueries = (answer) => (request) => (request.do === 'query' ? answer : undefined);

describe('the shell behaves as the real one', () => {
  const SCRIPTS = [
    'set -e; f() { false; echo in; }; f || echo no; g() { false && true; }; g; echo end',
    'set -e; x=$(false; echo a); echo "$x"',
    'set -e; f() { set +e; }; x=$(f); f | cat; false; echo end',
    '(exec echo a); exec echo b; echo c',
    "trap 'echo bye $?' EXIT; exit 3",
    '[ a == a ]; echo $?; [[ a == a ]]; echo $?; [ "" -eq 0 ]; echo $?',
    'echo -e "a\\tb"; x=abc; echo ${x//b/c}; echo after',
    'CLI="echo -n"; $CLI a; set -- echo b c; "$@"; none=; $none echo d',
    "echo 'a/b&c' | sed -e 's/[\\/&]/\\\\&/g'; echo a | sed '/a/c\\new'",
    `printf '#!/bin/sh\\nfalse\\necho $1 $# $X\\n' > s; chmod +x s; X=1; set -e; ./s a "b c"`,
    'f() { echo $1; }; x=4; echo $(($(f $x) + 1))',
    'x=1; { x=2; exit 3; } & wait $!; echo $? $x',
    'echo a > /nonexistent/x || echo failed; case a in [!0-9]) echo letter;; esac',
    'echo a | sha1sum; bash -euo pipefail -c "false | true; echo no"; echo $?',
    'f() { :; }; command -v f; command -v cd; command -v absent; echo $?; echo() { :; }; command echo a',
    'echo r{1..3} {a,b{c,d}}.{x,y} {08..10} {e..a..2} {one} {open',
    'type cd; type absent > /dev/null; echo $?; basename $(which sed); which absent; echo $?',
    'set -- -ab -p 1 -p2 -- -a; while getopts abp: o; do echo "$o ${OPTARG-unset}"; done; shift $((OPTIND - 1)); echo "$o $*"',
    'set -- -x -p; while getopts :p: o; do echo "$o $OPTARG"; done; echo $OPTIND',
    'f() { getopts ab o; echo "$? $o"; }; f -a; f -b',
  ];
  const ONLY_BASH = [
    'f() { :; }; type -t f cd sed; type -P f; echo $?',
    `f() { local a=("$@" $1 $(echo 1 2)); printf '%s|' "\${a[@]}"; }; f 'x y' '"'`,
    `x=$(printf 'a\\r'); echo "\${x//[$'\\r\\n']/}"`,
  ];
  const cases = [
    ...SCRIPTS.flatMap((text) => [
      ['bash', text],
      ['dash', text],
    ]),
    ...ONLY_BASH.map((text) => ['bash', text]),
  ];

  test.for(cases)('%s: %s', ([shell, text], { skip }) => {
    skip(!existsSync(`/bin/${shell}`));
    const real = spawnSync(`/bin/${shell}`, ['-c', text], {
      cwd: temporaryFolder(),
      encoding: 'utf8',
      env: { PATH: '/usr/bin:/bin' },
    });
    const { last } = runLive(['bash', '-c', `${shell} -c "$0" 2>/dev/null`, text]);
    expect(last).toEqual({ do: 'exit', status: real.status, output: real.stdout });
  });

  test('sh is dash in Debian and ash in Alpine', () => {
    const statusIn = (image) => runLive(['sh', '-c', '[ a == a ]'], { container: { image } }).last.status;
    expect([statusIn('redis:7.2'), statusIn('redis:7.2-alpine')]).toEqual([2, 0]);
  });
});

describe('servers and signals', () => {
  test.for([
    ['redis:7.2', 'sh', 'true; redis-server', 'child'],
    ['redis:7.2', 'sh', 'exec redis-server', 'main'],
    ['redis:7.2', 'bash', 'true; redis-server', 'main'],
    ['redis:7.2', 'bash', 'redis-server; true', 'child'],
    ['redis:7.2-alpine', 'sh', 'true; redis-server', 'main'],
    ['haproxy:2.6', 'sh', 'exec haproxy -f a.cfg', 'main'],
  ])('in %s, %s -c "%s" runs the server as %s', ([image, shell, text, as]) => {
    expect(runLive([shell, '-c', text], { container: { image } }).last).toMatchObject({ do: 'serve', as });
  });

  test('a trap forwards SIGTERM to a server in the background', () => {
    const script = "redis-server & pid=$!; trap 'kill $pid; wait $pid; exit 5' TERM; wait";
    const answer = (request, { trapsTerm }, { waits }) => {
      if (request.do !== 'wait-server') return undefined;
      const isSignalled = waits.some((each) => each.do === 'signal-server');
      return isSignalled
        ? { kind: 'exited', status: 0, server: 0 }
        : trapsTerm
          ? { kind: 'terminated' }
          : null;
    };
    const { waits, last } = bash(script, { answer });
    expect(waits).toContainEqual({ do: 'signal-server', signal: 'TERM', server: 0 });
    expect(last.status).toBe(5);
  });

  test('a trap waits for the foreground command', () => {
    const answer = (_, { trapsTerm }, { nowUs }) =>
      trapsTerm && nowUs > 0 ? { kind: 'terminated' } : undefined;
    const { nowUs, last } = bash("trap 'exit 0' TERM; while true; do sleep 60; done", { answer });
    expect([nowUs, last.status]).toEqual([60e6, 0]);
  });

  test('a background job goes on after exec has started the server', () => {
    const { waits } = bash('(sleep 5; redis-cli replicaof a 1) & exec redis-server');
    expect(waits.slice(0, 3)).toMatchObject([
      { do: 'serve' },
      { do: 'wait-server', timeoutUs: 5e6 },
      { do: 'query', commands: [['replicaof', 'a', '1']] },
    ]);
  });
});

describe('time', () => {
  test('timeout limits a query, and ends with status 124', () => {
    const { waits, last } = bash('timeout -s 15 2 redis-cli ping', {
      answer: toQueries(failure('timed-out')),
    });
    expect([waits[0].timeoutUs, last.status]).toEqual([2e6, 124]);
  });

  test('timeout counts the sleeps and queries of a loop', () => {
    const { nowUs, last } = bash(`timeout 3 sh -c 'until redis-cli ping; do sleep 1; done'`);
    expect([nowUs, last.status]).toEqual([3e6, 124]);
  });

  test('jobs sleep at the same time, and date reads the simulated clock', () => {
    const { log } = bash(
      't=$(date +%s); (sleep 3; echo b) & sleep 2; echo a; wait; echo $(($(date +%s) - t))',
    );
    expect(log).toBe('a\nb\n3\n');
  });
});

describe('redis-cli', () => {
  const NOAUTH = replies({ kind: 'error', text: 'NOAUTH Authentication required.' });
  test.for([
    ['redis-cli ping', NOAUTH, 0],
    ['redis-cli -e ping', NOAUTH, 1],
    ['redis-cli ping', failure('refused'), 1],
    ['redis-cli ping', failure('closed'), 1],
    ['redis-cli shutdown', failure('closed'), 0],
  ])('%s after %j exits with %i, with and without a shell', ([text, outcome, status]) => {
    for (const words of [text.split(' '), ['bash', '-c', text]]) {
      expect(runLive(words, { answer: toQueries(outcome) }).last.status).toBe(status);
    }
  });

  test("Bitnami's retry_while logs in, and sleeps after each failure", () => {
    const script = `. /opt/bitnami/scripts/libos.sh; retry_while 'eval REDISCLI_AUTH=$P redis-cli -t 3 ping' 2 5`;
    const { waits, nowUs, last } = bash(script, {
      container: { image: 'bitnami/redis:8.2', environment: { P: 'pw' } },
    });
    expect(waits.find((each) => each.do === 'query')).toMatchObject({
      commands: [['AUTH', 'pw'], ['ping']],
      connectTimeoutUs: 3e6,
    });
    expect([Math.round(nowUs / 1e6), last.status]).toEqual([10, 1]);
  });
});

describe('files', () => {
  test('a script sees what another process wrote while it slept', () => {
    const answer = (request, _, { stored }) => {
      if (request.do === 'sleep') stored.set('/data/a', { ...stored.get('/data/a'), text: 'new\n' });
    };
    const { stored } = bash('cat a > b; sleep 1; cat a >> b', { files: { '/data/a': 'old\n' }, answer });
    expect(stored.get('/data/b').text).toBe('old\nnew\n');
  });

  test('a read-only mount cannot be written, and local files cannot be read', () => {
    expect(bash('set -e; echo a > /scripts/b; exit 0').last.status).toBe(1);
    expect(bash(`cat ${import.meta.filename}`).last.status).toBe(1);
  });
});

test.for([
  ['while :; do :; done', /loops without waiting/],
  ['python3 check.py || exit 1', /python3/],
  ['. /opt/bitnami/scripts/libother.sh', /libother/],
  ['redis-cli --eval a.lua', /--eval/],
  ['/scripts/again.sh', /calls itself/],
])('%s is not simulated', ([text, reason]) => {
  const { last } = bash(text, { files: { '/scripts/again.sh': '#!/bin/sh\n/scripts/again.sh' } });
  expect(last).toMatchObject({ do: 'unsimulated', reason: expect.stringMatching(reason) });
});

describe('the cache', () => {
  const info = (offset) => replies(bulk(`role:master\r\nloading:0\r\nmaster_repl_offset:${offset}\r\n`));
  const role = (offset) =>
    replies({
      kind: 'array',
      items: [
        bulk('slave'),
        bulk('a'),
        { kind: 'integer', value: 6379 },
        bulk('connected'),
        { kind: 'integer', value: offset },
      ],
    });

  /** Runs a probe with the offsets 5, 700 and 5. */
  function probe(text, limits) {
    let executions = 0;
    const next = cachedSteps((start) => {
      executions++;
      return loadShell().startScript(start);
    }, limits);
    const statuses = [5, 700, 5].map((offset) => {
      const answer = (request) =>
        request.do === 'query'
          ? ({ role, info }[request.commands[0][0]]?.(offset) ?? replies(OK))
          : undefined;
      return bash(text, { next, answer }).last.status;
    });
    return { statuses, executions };
  }

  test.for([
    'redis-cli info | grep -q loading:0',
    `[[ "$(redis-cli info | grep role | sed 's/role://' | tr -d '\\r')" == master ]]`,
    'r=$(redis-cli role); [ "$(echo "$r" | sed 4!d)" = connected ]',
  ])('a probe that ignores offsets is executed once: %s', (text) => {
    expect(probe(text)).toEqual({ statuses: [0, 0, 0], executions: 1 });
  });

  test.for([
    ['redis-cli info 2>/dev/null | grep -c "^role:" > n; exit $(cat n)', [1, 1, 1], 1],
    ['redis-cli info | grep -q slave1', [1, 1, 0], 2],
    ['exit $(redis-cli info | grep -vc role)', [0, 1, 2], 3],
    ['exit $(redis-cli info | grep -A9 role | wc -l)', [1, 2, 3], 3],
    ['grep() { wc -l; }; redis-cli info | grep role > n; exit $(cat n)', [1, 2, 3], 3],
    ['count() { exit $(redis-cli info | wc -l); }; count | grep role; exit ${PIPESTATUS[0]}', [1, 2, 3], 3],
  ])('lines of INFO that grep drops need no new execution: %s', ([text, statuses, executions]) => {
    const lines = ['role:master\r\n', 'slave0:state=online\r\n', 'slave1:state=online\r\n'];
    const answers = [1, 2, 3].map((count) => replies(bulk(lines.slice(0, count).join(''))));
    let started = 0;
    const next = cachedSteps((start) => {
      started++;
      return loadShell().startScript(start);
    });
    const statusOn = (reply) =>
      bash(text, { next, answer: (request) => (request.do === 'query' ? reply : undefined) }).last.status;
    expect([answers.map(statusOn), started]).toEqual([statuses, executions]);
  });

  test.for([
    'redis-cli info | grep -q offset:5',
    "redis-cli info | grep -q 't:..$'",
    '[ "$(redis-cli role | tail -n 1)" -lt 10 ]',
    '[[ "$(redis-cli role | tail -n 1)" == 5 ]]',
    'n=$(redis-cli role | tail -n 1); exit $((n > 10))',
    'n=$(redis-cli role | tail -n 1); [ ${#n} = 1 ]',
    'case $(redis-cli role) in *5) exit 0;; esac; exit 1',
    'redis-cli role | tail -n 1 > f; grep -qx 5 f',
    'export N=$(redis-cli role | tail -n 1); awk \'BEGIN { exit ENVIRON["N"] > 10 }\'',
    'n=$(redis-cli role | tail -n 1); let "m = n < 10"',
    "redis-cli role | awk 'END { exit $1 > 10 }'",
  ])('a probe that looks at an offset gets the real one: %s', (text) => {
    expect(probe(text).statuses).toEqual([0, 1, 0]);
  });

  test('a cache that keeps nothing gives the same results', () => {
    const text = 'redis-cli ping; sleep 1 & redis-cli info | grep -q offset:5';
    expect(probe(text, { size: 0, suspendedScripts: 0 }).statuses).toEqual([0, 1, 0]);
  });
});

test.each([
  ["ip addr | awk '/inet / { print $2 }' | cut -d/ -f1", '127.0.0.1\n10.0.0.5\n'],
  ["ip -o -4 addr show eth0 | awk '{ print $4 }' | cut -d/ -f1", '10.0.0.5\n'],
  ["ip route get 1 | awk '{ print $7 }'", '10.0.0.5\n'],
  ["ip route | awk '/default/ { print $3 }'", '10.0.0.1\n'],
])('a script finds its addresses with %s', (text, output) => {
  expect(runLive(['sh', '-c', text], { container: { image: 'redis:7.2-alpine' } }).log).toBe(output);
});

test.each([
  ['set -e\necho $((1 / 0))\necho on', /^bash: arithmetic.*\non\n$/],
  ['set -e; x=abc\necho ${x:2:-5}\necho on', /< 0\non\n$/],
  ['set -e; readonly x=1\nx=2\necho on', /readonly variable\n$/],
  ['[[ 1/0 -eq 1 ]]; echo $?', /\n1\n$/],
  ['x=abc; [[ ${x:2:-5} ]]; echo $?', /< 0\n$/],
  ['bash none.sh; echo $?; sh none.sh; echo $?; bash /data; echo $?', /\n127\n.*\n2\n.*\n126\n$/],
  ['echo > /none/x; echo > /scripts/x', /Directory nonexistent\n.*Read-only file system\n$/],
  ['head none; echo $?', /No such file or directory\n1\n$/],
])('an error ends as much as in bash: %j', (script, output) => {
  expect(bash(script).log).toMatch(output);
});

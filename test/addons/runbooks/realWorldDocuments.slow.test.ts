/** Tests `rehearse` on the forms that documents take in real repositories, and on what it cannot follow. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { rehearsalJson } from '../../../src/addons/runbooks/report/rehearsalJson.ts';
import { isUnjudged } from '../../../src/addons/runbooks/report/rehearsalSummary.ts';

const base = mkdtempSync(join(tmpdir(), 'rehearse-'));
afterAll(() => rmSync(base, { recursive: true }));

const SENTINEL_CONF =
  'sentinel resolve-hostnames yes\nsentinel monitor m a 6379 1\nsentinel down-after-milliseconds m 2000\n';
const COMPOSE = `services:
  a: { image: redis:7, ports: ["6379:6379"] }
  b: { image: redis:7, command: redis-server --replicaof a 6379 }
  cache: { image: redis:7 }
  db: { image: postgres:16 }
  s:
    image: redis:7
    command: redis-sentinel /conf/s.conf
    volumes: ["./conf:/conf"]
    ports: ["26379:26379"]
`;

/** Rehearses the first file in a new repository with the others. */
function reportOf(files: Record<string, string>) {
  const root = mkdtempSync(join(base, 'repo'));
  for (const [name, text] of Object.entries({
    'compose.yaml': COMPOSE,
    'conf/s.conf': SENTINEL_CONF,
    ...files,
  })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return rehearse(join(root, Object.keys(files)[0]!), null, {}, 1);
}

async function resultsOf(files: Record<string, string>) {
  return (await reportOf(files)).steps.map(({ verdict, what }) => `${verdict}: ${what}`);
}

const block = (text: string) => `\`\`\`sh\n${text}\n\`\`\`\n`;
const markdown = (...blocks: string[]) => ({
  'README.md': blocks.map((text) => (/^#+ /.test(text) ? text : block(text))).join('\n'),
});
const matching = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));
const ASK = 'redis-cli -p 26379 sentinel get-master-addr-by-name m';

describe('scripts', () => {
  test('traps, commands in variables, sourced files, $? and $SECONDS work as in bash', async () => {
    const script = `set -eu
source "$(dirname "\${BASH_SOURCE[0]}")/lib.sh"
trap 'echo bye' EXIT INT
main() {
  echo "1. Stop"
  before=$(master)
  $DC kill a

  echo "2. Wait"
  SECONDS=0
  while [ "$(master)" = "$before" ]; do sleep 1; done
  [ "$SECONDS" -ge 2 ] && [ "$(master | wc -w)" -eq 1 ] || { echo FAIL; exit 1; }

  echo "3. Status"
  set +e
  $DC exec -T b redis-cli ping 2>&1 | grep -q nothing
  if [ $? -eq 0 ]; then exit 1; fi
  $DC exec b redis-cli role
}
main "$@"
`;
    const lib = `DC="docker compose"\nmaster() { ${ASK} | head -1; }\n`;
    const { steps } = await reportOf({ 'scripts/test.sh': script, 'scripts/lib.sh': lib });
    expect(steps.map(({ line, verdict }) => `${line} ${verdict}`)).toEqual([
      '1 skip',
      '5 ok',
      '9 ok',
      '14 ok',
      '20 ok',
    ]);
  });

  test('the EXIT trap of a called script runs after set -e has ended it', async () => {
    const script =
      'set -e\nmend() { docker compose start "$node"; }\ntrap mend EXIT\nnode=cache\ndocker compose stop cache\nfalse\n';
    const results = await resultsOf({
      ...markdown('./t.sh', 'docker compose exec cache redis-cli ping'),
      't.sh': script,
    });
    expect(results).toEqual(matching(/^wrong: the script exits with status 1/, /^ok: output: PONG/));
  });

  test('a check of an unsimulated program is skipped, and later steps are judged', async () => {
    const script = `set -e
# Application
code=$(curl -s localhost:8080)

# Check
if [ "$code" != 200 ]; then echo "FAIL: no answer"; exit 1; fi

# Redis
redis-cli -p 26379 sentinel ckquorum other
`;
    expect(await resultsOf({ 't.sh': script })).toEqual(
      matching(/^skip.*curl/, /^skip.*curl/, /^wrong.*No such master/),
    );
  });

  test('a failed test of a reply is wrong, and the steps after it are skipped', async () => {
    const script =
      '# Ask\nrole=$(redis-cli role | head -1)\n\n# Test\n[ "$role" = slave ] || exit 1\n\n# More\nredis-cli ping\n';
    expect(await resultsOf({ 't.sh': script })).toEqual(
      matching(/^ok/, /^wrong.*status 1/, /^skip.*exits in step 2/),
    );
  });

  test('a wait that never ends is wrong', async () => {
    const script = 'until redis-cli role | grep -q slave; do sleep 20; done\n';
    expect(await resultsOf({ 't.sh': script })).toEqual(matching(/^wrong.*still waiting/));
  });
});

test('each target of a Makefile is a step on a fresh cluster', async () => {
  const Makefile = `ifeq ($(CI),)
DC := $(shell echo docker compose)
else
DC := false
endif
.PHONY: stop
stop:
\t@$(DC) stop a
ping: ## Ask
\t$(DC) exec a redis-cli ping
typo:
\t$(DC) stop c
one:
\t$(DC) exec $(NODE) redis-cli ping
`;
  expect(await resultsOf({ Makefile })).toEqual(
    matching(/^ok: failover/, /^ok.*PONG/, /^wrong.*no such service/, /^skip.*NODE/),
  );
});

describe('Markdown', () => {
  test('a server from docker run exists from that command on, and can replicate', async () => {
    const results = await resultsOf(
      markdown(
        'redis-cli info replication | grep connected_slaves:1',
        'docker compose -p shop up -d\ndocker run -d --name extra --network shop_default -p 7000:6379 redis:7 redis-server --replicaof a 6379',
        'redis-cli -p 7000 set k v',
        'redis-cli info replication | grep connected_slaves:2',
      ),
    );
    expect(results).toEqual(matching(/^ok/, /^ok/, /^wrong.*READONLY/, /^ok/));
  });

  test('what depends on an unsimulated fault is skipped with a reason, but a wrong name stays wrong', async () => {
    const report = await reportOf(
      markdown('sudo iptables -A INPUT -j DROP', ASK, 'docker compose stop c', 'docker compose exec db psql'),
    );
    const { blocks } = JSON.parse(rehearsalJson(report));
    expect(blocks.map(({ verdict }: { verdict: string }) => verdict)).toEqual([
      'skip',
      'skip',
      'wrong',
      'skip',
    ]);
    expect(blocks[1].reason).toBe('it depends on step 1, where sentinelsim does not simulate iptables');
    expect(blocks[2]).not.toHaveProperty('reason');
  });

  test('a failure that an earlier section caused says so', async () => {
    const { steps } = await reportOf(
      markdown(
        '## Failover',
        'docker compose stop a',
        '## Daily use',
        'docker compose exec a redis-cli ping',
        'docker compose exec a redis-cli nonsense x',
      ),
    );
    expect(steps[1]).toMatchObject({
      verdict: 'wrong',
      leftBy: 1,
      what: expect.stringContaining('step 1 (line 3) left a down'),
    });
    expect(steps[2]!.leftBy).toBeUndefined();
  });

  test('after a clean-up the cluster is in order again', async () => {
    const results = await resultsOf(
      markdown('docker compose stop a', 'docker compose down', 'redis-cli -p 26379 sentinel failover m'),
    );
    expect(results[2]).toMatch(/^ok: failover from a to b/);
  });

  test.each([
    ['docker compose pause a\nsleep 10\ndocker compose unpause a\nsleep 30', /^ok: failover from b to a/],
    ['docker compose ps', /^wrong: b becomes master, not a/],
  ])('a failback must reach the original master: %#', async (first, result) => {
    const results = await resultsOf(
      markdown(first, '## Back to the original master', 'redis-cli -p 26379 sentinel failover m'),
    );
    expect(results[1]).toMatch(result);
  });

  test('configuration, output and a stored 0 raise no alarm', async () => {
    const results = await resultsOf(
      markdown(
        'sentinel monitor m a 6379 2',
        'redis-cli set n 0\nOK\nredis-cli -u redis://localhost/0 get n\n"0"',
        'docker compose ps // list\nNAME   (STATUS)',
      ),
    );
    expect(results).toEqual(matching(/^skip.*configuration/, /^ok/, /^ok/));
  });

  test('a document without a judged step counts as unjudged', async () => {
    expect(isUnjudged(await reportOf(markdown('docker --version\ncurl localhost\nsleep 1')))).toBe(true);
  });
});

describe('a deployment that does not start', () => {
  const steps = markdown('docker compose up -d', 'redis-cli ping', ASK);

  test('all causes with an obvious fix are named and fixed', async () => {
    const files = {
      'compose.yaml': COMPOSE.replace(':/conf"', ':/conf:ro"'),
      'conf/s.conf': 'sentinel monitor m a 6379 1\n',
    };
    expect(await resultsOf({ ...steps, ...files })).toEqual(
      matching(/^wrong.*resolve.*read-only/, /^ok/, /^ok/),
    );
  });

  test('the services that start are judged', async () => {
    const results = await resultsOf({ ...steps, 'conf/s.conf': `${SENTINEL_CONF}nonsense yes\n` });
    expect(results).toEqual(
      matching(/^wrong.*s\.conf:4.*without s$/, /^ok.*PONG/, /^skip: s does not start/),
    );
  });

  test('a file that Compose refuses fails the start, and the rest is skipped', async () => {
    const results = await resultsOf({
      ...steps,
      'compose.yaml': `${COMPOSE}  a: { image: redis }\n    image: x\n`,
    });
    expect(results).toEqual(matching(/^wrong.*compose\.yaml:\d+/, /^skip/, /^skip/));
  });
});

describe('set-up and sample output', () => {
  test('config files that the document writes before the start count', async () => {
    const compose = { 'compose.yaml': COMPOSE.replace('./conf:/conf', './live.conf:/conf/s.conf') };
    const [copy, up] = ['cp -f conf/s.conf live.conf', 'docker compose up -d'];
    expect(await resultsOf({ ...markdown(`${copy}\n${up}`, ASK), ...compose })).toEqual(
      matching(/^ok/, /^ok/),
    );
    expect(await resultsOf({ ...markdown(`${up}\n${copy}`), ...compose })).toEqual(
      matching(/^wrong: the deployment does not start/),
    );
  });

  test("make in downloaded sources is not the project's make", async () => {
    const build = 'wget https://example.com/redis-7.tar.gz\ncd redis-7\nmake\nmake install';
    const files = { ...markdown('make install', build, 'make ask'), Makefile: `ask:\n\t${ASK}\n` };
    expect(await resultsOf(files)).toEqual(matching(/^wrong.*No rule/, /^skip/, /^ok/));
  });

  test('a recipe that the reader ends with Ctrl-C passes', async () => {
    const Makefile = 'listen:\n\t@docker compose exec a redis-cli subscribe news\n';
    expect(await resultsOf({ Makefile })).toEqual(matching(/^ok/));
  });

  test('a mistyped flag of Compose fails, and an unheard-of one passes', async () => {
    const flags = ['--force', '--remove-orphan5', '--no-recreate --from-the-future'];
    expect(await resultsOf(markdown(...flags.map((each) => `docker compose up -d ${each}`)))).toEqual(
      matching(/^wrong.*--force-recreate/, /^wrong: unknown flag/, /^ok/),
    );
  });

  test('comments below a command are its sample output', async () => {
    const info = 'redis-cli info replication';
    const blocks = [
      `${info}\n# role:master\n# connected_slaves:2  # both`,
      `${info}\n# role:slave\n# role:master`,
      `${info}\n# role:slave\ndocker compose exec b ${info}`,
      'redis-cli\n127.0.0.1:6379> info replication\n# connected_slaves:3\n#',
    ];
    expect(await resultsOf(markdown(...blocks))).toEqual(
      matching(/^wrong: connected_slaves is 1, not 2/, /^ok/, /^ok/, /^wrong/),
    );
  });

  test('leftover state is traced to the step that changed the failing node', async () => {
    const [stop, ping] = ['docker compose stop', 'docker compose exec b redis-cli ping'];
    const { steps } = await reportOf(markdown('# A', `${stop} b`, '# B', `${stop} s`, '# C', ping));
    expect(steps.at(-1)).toMatchObject({ verdict: 'wrong', leftBy: 1 });
  });
});

test('only a block with nothing to follow is no command', async () => {
  const { steps } = await reportOf(
    markdown('redis-cli -h <host> ping', 'echo hi', '#nothing', 'redis-cli ping'),
  );
  expect(steps.map(({ isNoCommand }) => isNoCommand)).toEqual([false, true, true, false]);
});

test('a command that the model lacks is no finding', async () => {
  expect(await resultsOf(markdown('redis-cli pfadd a b'))).toEqual(matching(/does not simulate PFADD/));
});

test('an endless wait and a hanging command rest on the state, unless the text expects them', async () => {
  const hang = 'docker compose pause a\nredis-cli ping';
  const basesOf = async (files) =>
    (await reportOf(files)).steps.flatMap(({ findings }) => findings.map(({ basis }) => basis));
  expect(await basesOf({ 't.sh': 'until redis-cli role | grep -q slave; do sleep 20; done\n' })).toEqual([
    'state',
  ]);
  expect(await basesOf(markdown(hang))).toEqual(['state']);
  expect(await basesOf(markdown(`${hang} # hangs`))).toEqual([]);
});

test.each(['bash t.sh', './t.sh'])(
  '%s finds a script beside the document that is not executable',
  async (call) => {
    const files = { 'docs/README.md': block(call), 'docs/t.sh': 'redis-cli ping\n' };
    expect(await resultsOf(files)).toEqual(matching(/^ok/));
  },
);

test('a script of the project runs although it is not executable', async () => {
  expect(await resultsOf({ ...markdown('./t.sh'), 't.sh': 'redis-cli ping\n' })).toEqual(matching(/^ok/));
});

/** Files as editors save them: ours open, and those of Redis, Compose and Docker are read as they read them. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadAlertInputs } from '../../src/addons/alerts/inputFiles.ts';
import { parseMarkdownRunbook } from '../../src/addons/runbooks/parser/parseMarkdown.ts';
import { readResults } from '../../src/commands/explore/jobs/readResults.ts';
import { readDotEnv } from '../../src/input/compose/parser/dotEnv.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { loadScenario } from '../../src/load/loadScenario.ts';
import { formatDiagnostic } from '../../src/util/parsing/diagnostic.ts';
import type { Problems } from '../../src/util/parsing/problems.ts';
import { parseDuration } from '../../src/util/text/durations.ts';
import { ALERT_RULES, RUNBOOK, SCENARIO, STUDY_PART } from '../input/mutatedFiles/samples.ts';
import { SAVED_AS } from '../support/encodings.ts';
import { diagnosticsOf, type Files, writeFiles } from '../support/inputFiles.ts';
import { hasProgram } from '../support/programs.ts';

const latin1 = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const fileWith = (name: string, content: string | Uint8Array) => join(writeFiles({ [name]: content }), name);
const load = (files: Files) => loadDeployment(writeFiles(files), { sentinelsOptional: true });
const refusalOf = (files: Files) =>
  diagnosticsOf(() => load(files))
    .map(formatDiagnostic)
    .join('\n');

test.for(Object.entries(SAVED_AS))('scenarios, rules and study parts open in %s', ([, save]) => {
  const scenario = loadScenario(fileWith('s.yaml', save(`about: Grüße\n${SCENARIO}`)));
  expect(scenario).toMatchObject({ about: 'Grüße', timeline: [{ verb: { forUs: 90_000_000 } }] });
  expect(
    loadAlertInputs([fileWith('r.yml', save(ALERT_RULES))], []).ruleSet.groups.flatMap(({ rules }) => rules),
  ).toHaveLength(1);
  expect([...readResults([fileWith('p.jsonl', save(STUDY_PART))]).keys()]).toEqual(['0a1b', '2c3d']);
});

test('a byte that is not UTF-8 changes nothing in a comment', () => {
  const text = `# Grüße\nabout: it's one # "für" alle\n${SCENARIO}`;
  expect(loadScenario(fileWith('s.yaml', latin1(text))).about).toBe("it's one");
});

const MANIFEST = 'apiVersion: v1\nkind: Secret\nmetadata: {name: redis-sentinel}\n';

test.for([
  ['s.yaml', `# ä\nabout: Grüße\n${SCENARIO}`, 2, 10, loadScenario],
  ['s.yaml', `about: "no #1 für"\n${SCENARIO}`, 1, 16, loadScenario],
  ['k.yaml', `${MANIFEST}stringData: {password: päss}\n`, 4, 25, (file: string) => loadDeployment(file)],
] as const)('elsewhere it is an error with its place: %s %#', ([name, text, line, column, read]) => {
  const file = fileWith(name, latin1(text));
  expect(diagnosticsOf(() => read(file))).toMatchObject([{ at: { file, line, column } }]);
});

test('a replacement character in UTF-8 is no error', () => {
  expect(loadScenario(fileWith('s.yaml', `about: a\uFFFD\n${SCENARIO}`)).about).toBe('a\uFFFD');
});

test('a manifest in UTF-16 without a mark is not left out', () => {
  expect(refusalOf({ 'a.yaml': MANIFEST, 'b.yaml': utf16(MANIFEST) })).toMatch(/b\.yaml.*NUL byte/);
});

test('a runbook from a web page has the same steps', () => {
  const { steps } = parseMarkdownRunbook('r.md', RUNBOOK.replaceAll(' ', '\u00a0'));
  expect(steps).toEqual(parseMarkdownRunbook('r.md', RUNBOOK).steps);
  expect(steps).toHaveLength(1);
});

test('rules are read from every document of a file', () => {
  const file = fileWith('r.yml', `${ALERT_RULES}---\n${ALERT_RULES.replace('NoMaster', 'Other')}`);
  expect(loadAlertInputs([file], []).ruleSet.groups.flatMap(({ rules }) => rules)).toHaveLength(2);
});

test.for([
  ['"lost":2', '"lost":', 'expected a JSON value'],
  ['"lost":2', '"lost":"2"', 'outcomes[0].lost'],
])('a study part with %s changed to %s is refused', ([before, after, reason]) => {
  const file = fileWith('p.jsonl', `\n${STUDY_PART.replace(before!, after!)}`);
  expect(diagnosticsOf(() => readResults([file]))).toMatchObject([
    { at: { file, line: 2 }, message: expect.stringContaining(reason!) },
  ]);
});

test.for([
  ['1m30s', 90e6],
  ['1h0.5m250ms', 3630.25e6],
  ['2d', 172_800e6],
  ['-1m30s', -90e6],
  ['1m30', null],
  ['1m-30s', null],
] as const)('the duration %s', ([text, us]) => expect(parseDuration(text)).toBe(us));

/** The content of a redis.conf, and the cause that its refusal names. */
const REFUSED: readonly (readonly [string | Buffer, string])[] = [
  ['\uFEFF# a comment\nhz 20\n', 'byte order mark'],
  ['hz 20\n\uFEFF\n', 'byte order mark'],
  [utf16('\uFEFFhz 20\r\n'), 'UTF-16'],
  [utf16('\uFEFF# a comment\r\nhz 20\r\n').swap16(), 'UTF-16'],
  ['hz 20\rtimeout 5\r', 'carriage return'],
  ['hz\u00a020\n', 'non-breaking space'],
  ['\u00a0 hz 20\n', 'non-breaking space'],
  [latin1('hz 20\xa0\n'), 'non-breaking space'],
  ['hz 20\u200b\n', 'zero-width space'],
  ['hz\v20\n', 'control character'],
  ['save “”\n', 'curly quote'],
  ['maxmemory–policy noeviction\n', 'en dash'],
  ['hz 20\0\ntimeout 5\n', 'NUL byte'],
  ['constructor 1\n', 'Bad directive'],
];

/** The content of a redis.conf, the `masterauth` that Redis takes from it, and the cause that a warning names. */
const ACCEPTED: readonly (readonly [string | Buffer, string, string | null])[] = [
  [latin1('# Gr\xfc\xdfe\r\nmasterauth one\r\n'), 'one', null],
  ['masterauth "p\\xc3\\xa4ss"\n', 'päss', null],
  [latin1('masterauth p\xe4ss\n'), 'p\udce4ss', 'not UTF-8'],
  ['masterauth one\u00a0\n', 'one\u00a0', 'non-breaking space'],
  ['masterauth “one”\n', '“one”', 'curly quote'],
  ['# a comment\rmasterauth one\r', '', 'carriage return'],
  ['# a comment\0\nmasterauth one\n', '', 'NUL byte'],
  [utf16('# a comment\nmasterauth one\n'), '', 'UTF-16'],
];

describe('redis.conf', () => {
  test.for(REFUSED)('refused file %# names its cause', ([content, cause]) => {
    expect(refusalOf({ 'redis.conf': content })).toContain(cause);
  });

  test.for(ACCEPTED)('accepted file %# has the value that Redis reads', ([content, masterauth, cause]) => {
    const { redis, notes } = load({ 'redis.conf': content });
    expect(redis[0]!.config.masterauth).toBe(masterauth);
    const warnings = notes.filter(({ rule }) => rule === 'invisible-character').map(({ message }) => message);
    expect(warnings).toEqual(cause === null ? [] : [expect.stringContaining(cause)]);
  });

  test.skipIf(!hasProgram('redis-server', '7.0.15'))('the real server refuses the same files', () => {
    // With nothing to listen on, the server exits once it has read its configuration.
    const isRefused = ([content]: readonly [string | Buffer, ...unknown[]]) => {
      const cwd = writeFiles({ 'redis.conf': content });
      const { stdout, stderr } = spawnSync('redis-server', ['redis.conf', '--port', '0'], {
        cwd,
        encoding: 'utf8',
      });
      expect(stdout + stderr).toMatch(/FATAL CONFIG FILE ERROR|not listen anywhere/);
      return stderr.includes('FATAL CONFIG FILE ERROR');
    };
    expect(REFUSED.filter((each) => !isRefused(each))).toEqual([]);
    expect(ACCEPTED.filter(isRefused)).toEqual([]);
  });

  test.for([
    ['\uFEFFuser app on\n', 'byte order mark'],
    ['user app on\u00a0nopass\n', 'non-breaking space'],
    ['user app on\tnopass\n', 'tabs'],
    ['user  app on\n', 'two spaces'],
  ])('ACL file %# is refused', ([acl, cause]) => {
    expect(refusalOf({ 'redis.conf': 'aclfile users.acl\n', 'users.acl': acl! })).toContain(cause);
  });

  test('a file with any name is a server despite one bad line', () => {
    expect(refusalOf({ 'redis.conf': '', 'second.conf': '\uFEFFprot 1\nreplicaof redis 6379\n' })).toContain(
      'second.conf:1:1',
    );
  });

  test('includes that multiply are refused', () => {
    const files = Array.from({ length: 30 }, (_, index) => [
      `${index}.inc`,
      `include ${index + 1}.inc\n`.repeat(3),
    ]);
    expect(
      refusalOf({ ...Object.fromEntries(files), '30.inc': '', 'redis.conf': 'include 0.inc\n' }),
    ).toContain('includes too much');
  });
});

/** Each expectation in the next two tables is what `docker compose config` gave. */
test.for([
  ['\uFEFFA=1\r\n', '1', null],
  ['\u00a0A\u00a0=\u00a01\u00a0\n', '1', null],
  ['A="1"\rB="2"\r', '1', null],
  [latin1('# \xe4\nA=1\n'), '1', null],
  ['A=1\rB=2\r', '1\rB=2', 'warning: .*carriage return'],
  ['# a comment\rA=1\r', undefined, 'warning: .*carriage return'],
  ['A=1\u00a0# a comment\n', '1\u00a0# a comment', 'warning: .*non-breaking space'],
  ['export\u00a0A=1\n', undefined, 'warning: .*non-breaking space'],
  ['A=“1”\n', '“1”', 'warning: .*curly quote'],
  ['B=2\n\uFEFFA=1\n', undefined, 'error: .*byte order mark'],
  ['\u200bA=1\n', undefined, 'error: .*zero-width space'],
  [utf16('\uFEFFA=1\r\n'), undefined, 'error: .*UTF-16'],
] as const)('.env %# is read as Compose reads it', ([content, value, message]) => {
  const problems: Problems = [];
  expect(readDotEnv(fileWith('.env', content), new Map(), problems).get('A')).toBe(value);
  expect(problems.map(formatDiagnostic)).toEqual(message === null ? [] : [expect.stringMatching(message)]);
});

const COMPOSE = 'services:\n  r1:\n    image: redis:7.2\n';

test.for([
  [`\uFEFF${COMPOSE}`, null],
  [utf16(`\uFEFF${COMPOSE}`).swap16(), null],
  [COMPOSE.replaceAll('\n', '\r'), null],
  [utf16(COMPOSE), 'not UTF-8'],
  [
    latin1(`# Gr\xfc\xdfe\n${COMPOSE}`),
    'compose.yaml:1:5: error: Docker Compose refuses a file that is not UTF-8',
  ],
  [`${COMPOSE}    command: redis-server\u00a0--port 7000\n`, 'non-breaking space'],
  [`${COMPOSE}# \x1b\n`, 'control character'],
  [`${COMPOSE}    restart:\u00a0always\n    user: redis\n`, 'non-breaking space'],
] as const)('Compose file %# is read as Compose reads it', ([content, cause]) => {
  if (cause === null) expect(load({ 'compose.yaml': content }).redis).toHaveLength(1);
  else expect(refusalOf({ 'compose.yaml': content })).toContain(cause);
});

describe('images', () => {
  const build = (dockerfile: string | Buffer, script = '') => ({
    'compose.yaml': 'services:\n  redis:\n    build: .\n',
    Dockerfile: dockerfile,
    'start.sh': script,
  });

  test('a Dockerfile may have a mark, CRLF and Latin-1 comments', () => {
    const dockerfile = latin1(
      '\xef\xbb\xbfFROM redis:7.2\r\n# \xe4\r\nCMD redis-server \\\r\n --port 7000\r\n',
    );
    expect(load(build(dockerfile)).redis[0]!.config.port).toBe(7000);
  });

  test.for([
    [utf16('\uFEFFFROM redis:7.2\r\n'), 'UTF-16'],
    ['FROM\u00a0redis:7.2\n', 'non-breaking space'],
    ['FROM redis:7.2\nCOPY a[ /x\n', 'a[ is not in the build context'],
    ['FROM redis:7.2\nCMD ["redis-server", "–port", "7000"]\n', 'en dash'],
  ] as const)('Dockerfile %# is refused', ([dockerfile, cause]) => {
    expect(refusalOf(build(dockerfile))).toContain(cause);
  });

  test.for([
    ['if true; then\r\n  exec redis-server\r\nfi\r\n', 'LF line endings'],
    ['\uFEFFexec redis-server\n', 'byte order mark'],
    ['exec redis-server\u00a0--port 7000\n', 'non-breaking space'],
  ])('script %# fails in a shell, and the message says why', { timeout: 60_000 }, ([script, cause]) => {
    expect(refusalOf(build('FROM redis:7.2\nCOPY start.sh /\nCMD ["sh", "/start.sh"]\n', script))).toContain(
      cause,
    );
  });

  test('an entry point with a byte order mark does not start', () => {
    const files = build(
      'FROM redis:7.2\nCOPY --chmod=755 start.sh /\nENTRYPOINT ["/start.sh"]\n',
      '\uFEFF#!/bin/sh\nexec redis-server\n',
    );
    expect(refusalOf(files)).toMatch(/exec format error.*byte order mark/);
  });
});

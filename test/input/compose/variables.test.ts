import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { readFixture, readRedisService, readValidProject, rejectionErrors } from './composeFixtures.ts';

const ENV = 'A=1\nE=\nNAME=redis\n';

/** Substitutes the variables in `text` by reading it as the value of an environment variable. */
function substitute(text: string): string | undefined {
  return readRedisService(`    environment:\n      X: ${JSON.stringify(text)}\n`, {
    '.env': ENV,
  }).environment.get('X');
}

describe('variables', () => {
  test.each([
    [`$A-\${A}`, '1-1'],
    [`$$A and $\${A}`, `$A and \${A}`],
    [`\${E:-y} \${E-y} \${U:-y} \${U-y}`, 'y  y y'],
    [`\${A:+y} \${E:+y} \${E+y} \${U+y}`, 'y  y '],
    [`\${U:-\${A:+b$A}c}`, 'b1c'],
    [`\${U:-{"a": {}}}`, '{"a": {}}'],
    ['$(hostname) $1 5$', '$(hostname) $1 5$'],
  ])('%s expands to %s', (text, expected) => {
    expect(substitute(text)).toBe(expected);
  });

  test('an unset variable expands to an empty string and is reported once', () => {
    const text = 'services:\n  r: { image: "redis$U", user: "$U" }\n';
    const { project, problems } = readFixture({ 'compose.yaml': text });
    expect(project!.services[0]).toMatchObject({ image: 'redis', user: null });
    expect(problems).toMatchObject([{ severity: 'note', at: { line: 2, column: 15 } }]);
  });

  test('.env.example replaces a missing .env, with a hint to copy it', () => {
    const text = 'services:\n  r: { image: "redis:$TAG" }\n';
    const { project, problems } = readFixture({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const hint = 'copy .env.example to .env, and enter your own values';
    expect(problems).toMatchObject([{ severity: 'warning', hint }]);
    expect(project!.services[0]).toMatchObject({ image: 'redis:7', problems: [] });
  });

  test('.env.example replaces a missing env_file, with a warning that Compose would not start', () => {
    const text = 'services:\n  r: { image: redis }\n  web: { image: x, env_file: .env }\n';
    const { problems } = readFixture({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const message = 'Docker Compose does not start without .env. The simulation uses .env.example instead';
    expect(problems).toMatchObject([{ severity: 'warning', message }]);
  });

  test('the hint for a missing env_file suggests copying the only .env.* file', () => {
    const text = 'services:\n  r: { image: redis, env_file: .env }\n';
    const hintWith = (files: Readonly<Record<string, string>>) =>
      readFixture({ 'compose.yaml': text, '.gitignore': '', ...files }).project!.services[0]!.problems[0]!
        .hint;
    expect(hintWith({ '.env.local': 'A=1\n' })).toBe('copy .env.local to .env');
    expect(hintWith({})).toBe('');
  });

  test('a required variable missing from .env.example is reported together with the fallback', () => {
    const text = `services:\n  r: { image: "redis:$TAG", user: "\${ID:?}" }\n`;
    const folder = writeFiles({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const hint = 'copy .env.example to .env, and set ID=... in it';
    expect(() => loadDeployment(folder)).toThrow(hint);
    expect(() => loadDeployment(folder)).toThrow(
      'there is no .env. The simulation uses .env.example instead',
    );
  });

  test('missing required variables and invalid expressions reject the file', () => {
    const text = `services:\n  r:\n    image: "redis:\${TAG:?set a tag}"\n    user: "\${1}"\n`;
    expect(rejectionErrors({ 'compose.yaml': text })).toEqual([
      '3:12 Docker Compose does not start without a value for TAG',
      `4:11 the text in braces is not a valid variable (write $$ for a literal dollar sign)`,
    ]);
  });

  test('a missing required variable is reported wherever it is used, without follow-up errors', () => {
    const text = `x-port: "$PORT"
services:
  r: { image: redis, ports: ["\${PORT:?which port}:6379"] }
  off: { image: redis, profiles: [off], user: "\${ID:?}" }
`;
    expect(rejectionErrors({ 'compose.yaml': text, '.env': 'ID=\n' })).toEqual([
      '3:30 Docker Compose does not start without a value for PORT',
      '4:47 Docker Compose does not start without a value for ID',
    ]);
    expect(
      rejectionErrors({ 'compose.yaml': 'services:\n  r: { image: redis }\n', '.env': `A=\${B:?give b}\n` }),
    ).toEqual(['1:3 Docker Compose does not start without a value for B']);
  });

  test('PWD is the project folder, and the process environment is ignored', () => {
    const project = readValidProject({
      'compose.yaml': 'services:\n  r: { image: "redis$HOME", working_dir: "$PWD" }\n',
    });
    expect(project.services[0]).toMatchObject({ image: 'redis', workingFolder: project.folder });
  });
});

describe('env_file', () => {
  test('quotes, comments, variable references and multi-line values are parsed', () => {
    const file = `# comment
export A = plain value # comment
B="double $A\\n" # comment
C='single $A'
D: yaml
E="two
lines"
F=$NAME#x
NAME
G=# no comment
`;
    const { environment } = readRedisService('    env_file: r.env\n', { 'r.env': file, '.env': ENV });
    // Project variables take precedence over those defined in the file, so $A expands to 1.
    expect(Object.fromEntries(environment)).toEqual({
      A: 'plain value',
      B: 'double 1\n',
      C: 'single $A',
      D: 'yaml',
      E: 'two\nlines',
      F: 'redis#x',
      NAME: 'redis',
      G: '# no comment',
    });
  });

  test('environment overrides env_file, and a bare name inherits the project variable', () => {
    const lines = '    env_file: [{ path: a.env, format: raw }, { path: no.env, required: false }]\n';
    const { environment } = readRedisService(`${lines}    environment: [B=3, NAME, UNSET]\n`, {
      'a.env': 'A="$x"\nB=2\n',
      '.env': ENV,
    });
    expect(Object.fromEntries(environment)).toEqual({ A: '"$x"', B: '3', NAME: 'redis' });
  });

  test('a missing env_file is an error of its service only', () => {
    const files = {
      'compose.yaml': 'services:\n  r: { image: redis }\n  web: { image: x, env_file: web.env }\n',
    };
    const [redis, web] = readValidProject(files).services;
    expect(redis!.problems).toEqual([]);
    expect(web!.problems).toMatchObject([{ severity: 'error', at: { line: 3, column: 30 } }]);
  });

  test('unquoted numbers are normalized as in Go', () => {
    const { environment } = readRedisService(
      '    environment: { A: 7.0, B: 010, C: true, D: "7.0", E: yes }\n',
    );
    expect([...environment.values()]).toEqual(['7', '8', 'true', '7.0', 'yes']);
  });
});

import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/input/load/loadDeployment.ts';
import { writeFiles } from '../../support/workspace.ts';
import { accepted, read, refused, service } from './project.ts';

const ENV = 'A=1\nE=\nNAME=redis\n';

/** What a text becomes as an environment variable. */
function replaced(text: string): string | undefined {
  return service(`    environment:\n      X: ${JSON.stringify(text)}\n`, { '.env': ENV }).environment.get(
    'X',
  );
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
  ])('%s is %s', (text, expected) => {
    expect(replaced(text)).toBe(expected);
  });

  test('a variable that is not set is nothing, which is said once', () => {
    const text = 'services:\n  r: { image: "redis$U", user: "$U" }\n';
    const { project, problems } = read({ 'compose.yaml': text });
    expect(project!.services[0]).toMatchObject({ image: 'redis', user: null });
    expect(problems).toMatchObject([{ severity: 'note', at: { line: 2, column: 15 } }]);
  });

  test('where there is an example of .env, it counts, and the way out is to copy it', () => {
    const text = 'services:\n  r: { image: "redis:$TAG" }\n';
    const { project, problems } = read({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const hint = expect.stringMatching(/^cp \S+\/\.env\.example \S+\/\.env$/);
    expect(problems).toMatchObject([{ severity: 'warning', hint }]);
    expect(project!.services[0]).toMatchObject({ image: 'redis:7', problems: [] });
  });

  test('an example in place of an env_file: Docker Compose starts nothing without the file', () => {
    const text = 'services:\n  r: { image: redis }\n  web: { image: x, env_file: .env }\n';
    const { problems } = read({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const message = 'Docker Compose starts nothing without .env: .env.example is taken in its place';
    expect(problems).toMatchObject([{ severity: 'warning', message }]);
  });

  test('a missing env_file may have another name: the only other one is to be copied', () => {
    const text = 'services:\n  r: { image: redis, env_file: .env }\n';
    const hintBeside = (files: Readonly<Record<string, string>>) =>
      read({ 'compose.yaml': text, '.gitignore': '', ...files }).project!.services[0]!.problems[0]!.hint;
    expect(hintBeside({ '.env.local': 'A=1\n' })).toBe('copy .env.local to .env');
    expect(hintBeside({})).toBe('');
  });

  test('an error is told with the example that was taken, which has no value for the variable', () => {
    const text = `services:\n  r: { image: "redis:$TAG", user: "\${ID:?}" }\n`;
    const folder = writeFiles({ 'compose.yaml': text, '.env.example': 'TAG=7\n' });
    const hint = 'copy .env.example to .env, and write ID=... into it';
    expect(() => loadDeployment(folder)).toThrow(hint);
    expect(() => loadDeployment(folder)).toThrow('there is no .env: .env.example is taken in its place');
  });

  test('required variables and expressions that are none refuse the file', () => {
    const text = `services:\n  r:\n    image: "redis:\${TAG:?set a tag}"\n    user: "\${1}"\n`;
    expect(refused({ 'compose.yaml': text })).toEqual([
      '3:12 Docker Compose starts nothing while TAG has no value: set a tag',
      `4:11 \${1} is no variable; write $$ for a dollar sign`,
    ]);
  });

  test('a required variable is missed wherever it stands, and that is the only mistake', () => {
    const text = `x-port: "$PORT"
services:
  r: { image: redis, ports: ["\${PORT:?which port}:6379"] }
  off: { image: redis, profiles: [off], user: "\${ID:?}" }
`;
    expect(refused({ 'compose.yaml': text, '.env': 'ID=\n' })).toEqual([
      '3:30 Docker Compose starts nothing while PORT has no value: which port',
      '4:47 Docker Compose starts nothing while ID has no value',
    ]);
    expect(
      refused({ 'compose.yaml': 'services:\n  r: { image: redis }\n', '.env': `A=\${B:?give b}\n` }),
    ).toEqual(['1:3 Docker Compose starts nothing while B has no value: give b']);
  });

  test('PWD is the folder of the project; the environment of this process is not looked at', () => {
    const project = accepted({
      'compose.yaml': 'services:\n  r: { image: "redis$HOME", working_dir: "$PWD" }\n',
    });
    expect(project.services[0]).toMatchObject({ image: 'redis', workingFolder: project.folder });
  });
});

describe('env_file', () => {
  test('quotes, comments, other variables, several lines', () => {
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
    const { environment } = service('    env_file: r.env\n', { 'r.env': file, '.env': ENV });
    // The variables of the project come before those of the file.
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

  test('environment comes over it; a name alone takes the value of the project', () => {
    const lines = '    env_file: [{ path: a.env, format: raw }, { path: no.env, required: false }]\n';
    const { environment } = service(`${lines}    environment: [B=3, NAME, UNSET]\n`, {
      'a.env': 'A="$x"\nB=2\n',
      '.env': ENV,
    });
    expect(Object.fromEntries(environment)).toEqual({ A: '"$x"', B: '3', NAME: 'redis' });
  });

  test('a missing one is a problem of its service alone', () => {
    const files = {
      'compose.yaml': 'services:\n  r: { image: redis }\n  web: { image: x, env_file: web.env }\n',
    };
    const [redis, web] = accepted(files).services;
    expect(redis!.problems).toEqual([]);
    expect(web!.problems).toMatchObject([{ severity: 'error', at: { line: 3, column: 30 } }]);
  });

  test('numbers lose what says nothing, as in Go', () => {
    const { environment } = service('    environment: { A: 7.0, B: 010, C: true, D: "7.0", E: yes }\n');
    expect([...environment.values()]).toEqual(['7', '8', 'true', '7.0', 'yes']);
  });
});

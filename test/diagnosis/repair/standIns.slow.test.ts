import { expect, test } from 'vitest';
import { instructionsFor } from '../../../src/lint/repairs/steps.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { withAllRepairs } from './repairedFiles.ts';

const variable = (name) => `\${${name}}`;

function repaired(envFile) {
  const [port, name] = ['PORT', 'NAME'].map(variable);
  const lines = `sentinel resolve-hostnames yes\\nsentinel monitor ${name} first ${port} 1\\n`;
  const service = (command) => `{ image: 'redis:7.0', command: ${JSON.stringify(command)} }`;
  const compose = `services:
  first: ${service(`redis-server --port ${port}`)}
  second: ${service(`redis-server --port ${port} --replicaof first ${port}`)}
  watch: ${service(['sh', '-c', `printf '${lines}' > /tmp/s.conf; exec redis-sentinel /tmp/s.conf`])}
`;
  const { before, after } = withAllRepairs(
    writeFiles({ 'compose.yaml': compose, [envFile]: 'PORT=7411\nNAME=orders\n' }),
  );
  const steps = instructionsFor(before.context, after.context, ['recreate']);
  return { written: [...after.files.values()].join(), steps };
}

test('the values of a template reach no written file, and its name no command', () => {
  const { written, steps } = repaired('.env.example');
  expect(written).toContain('--appendonly yes');
  expect(written).not.toMatch(/7411|orders/);
  const commands = steps.flatMap(({ commands = [] }) => commands).join();
  expect(commands).toContain('up -d');
  expect(commands).not.toContain('.env');
  expect(steps[0].text).toContain('where the real .env');
});

test('the values of the real .env may be written', () => {
  expect(repaired('.env').written).toMatch(/7411|orders/);
});

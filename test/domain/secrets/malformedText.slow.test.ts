/** No output has a password from a malformed fault or from another program in a runbook. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

/** A generated password, and one that could be a word of any sentence. `§` stands for it. */
const PASSWORDS = ['Quartz77meadow', 'tulips'];
const withPasswords = (forms) => forms.flatMap((form) => PASSWORDS.map((password) => [form, password]));

async function outputsOf(args, files = {}) {
  const cwd = writeFiles({ 'empty.txt': '', ...files });
  const { out, err } = await runCli(args, { cwd });
  const written = readdirSync(cwd).filter((name) => name.startsWith('out.'));
  return [out, err, ...written.map((name) => readFileSync(join(cwd, name), 'utf8'))].join('\n');
}

test.for(
  withPasswords([
    'AUTH § at 5s',
    'AUTH app § twice',
    'command AUTH app §',
    'comand @master ACL SETUSER app on >§',
    'command @mastr ACL SETUSER app on § ~*',
    'command @master ACL SETUSER app on § ~* at 1s',
    'command @master ACL SETUSR app >§ at 1s',
    'command @master AUTH app § again at 1s',
    'command @master CONFIG SET requirepass first § at 1s',
    'command @master CONFIG requirepass § at 1s',
    'command @master CONFIG SET requirepass "§ at 1s',
    'command @master CONFIG SET masterauth § for 5s',
    'command @sentinels SENTINEL SET auth-pass § at 1s',
    'command @sentinels SENTINEL SET mymaster auth-pass mymaster § at 1s',
    'command: { on: @master, send: [AUTH, §',
    'command: { on: redis-1, password: § } at soon',
    'crash @master password §',
    'requirepass §',
  ]),
)('--fault "%s" with %s', async ([form, password]) => {
  const fault = form.replace('§', password);
  const outputs = await outputsOf(['run', 'example:basic', '--fault', fault, '-v', '--out', 'out.json']);
  expect(outputs).toMatch(/\*{6}|…|secret-\d/);
  expect(outputs).not.toContain(password);
});

const COMMANDS = [
  'mysql -u root -p§ -e "select 1"',
  "mysqldump -h db -p'§' shop",
  'docker exec db mariadb -uroot -p§',
  'curl -u admin:§ http://localhost/health',
  'curl -fsSu "admin:§" http://localhost/health',
  'curl http://localhost/health --user=admin:§',
  'curl -H "Authorization: Bearer §" http://localhost/health',
  'sshpass -p § ssh host true',
  'docker login -u ci -p §',
];

test.for(['tulips', 'Quartz77meadow'])(
  'a runbook keeps the password %s of other programs to itself',
  async (word) => {
    const passwords = COMMANDS.map((_, index) => word + 'abcdefghi'[index]);
    const steps = COMMANDS.map((form, index) => `\`\`\`sh\n${form.replace('§', passwords[index])}\n\`\`\`\n`);
    const files = { 'runbook.md': `# Steps\n\n${steps.join('\n')}` };
    for (const format of [['-v', '--html', 'out.html'], ['--json'], ['--md']]) {
      const outputs = await outputsOf(
        ['rehearse', 'runbook.md', resolve('examples/redis-ha'), ...format],
        files,
      );
      expect(outputs).toContain('FAIL');
      expect(passwords.filter((password) => outputs.includes(password))).toEqual([]);
    }
  },
);

test.for(withPasswords(['usr=app on >§', 'masterauthh=§', 'user=app on >"§']))(
  'a refused --change %s does not show %s',
  async ([form, password]) => {
    const output = await outputsOf([
      'run',
      resolve('examples/basic'),
      '--change',
      form.replace('§', password),
    ]);
    expect(output).toMatch(/unknown setting|unbalanced quotes/);
    expect(output).not.toContain(password);
  },
);

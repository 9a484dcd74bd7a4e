import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const CLI = 'docker exec redis-master redis-cli';
const SESSION = 'docker exec -it redis-master redis-cli';
const block = (text: string, language = 'bash') => `\`\`\`${language}\n${text}\n\`\`\`\n`;

async function verdictOf(text: string) {
  const file = join(temporaryFolder(), 'runbook.md');
  writeFileSync(file, `${block(`${CLI} MSET colour blue other red`)}\n## Verify\n\n${text}`);
  const { steps } = await rehearse(file, 'test/addons/runbooks/samples/shop', {}, 1);
  return steps[1]!.verdict;
}

test.each([
  [block(`${CLI} EXISTS colour\n# Expected: REPLY`), '1', '0'],
  [block(`${CLI} \\\n  EXISTS colour\n# Expected: REPLY (see above)`), '1', '0'],
  [block(`${CLI} EXISTS colour\n\n# Expected output:\n# REPLY`), '(integer) 1', '(integer) 10'],
  [block(`${CLI} GET "colour"  # => REPLY`), '"blue"', '"blu"'],
  [block(`${CLI} GET colour # should return REPLY`), 'blue', 'red'],
  [block(`${CLI} GET absent\n# REPLY`), '(nil)', '"blue"'],
  [block(`${CLI} GET absent\n# Expected: REPLY`), '"blue" or (nil)', '"blue" or "red"'],
  [block(`${CLI} EXISTS colour\n# Expected: REPLY\n${CLI} EXISTS absent\n# Expected: 0`), '1', '0'],
  [block(`# Should print 1\n${CLI} EXISTS colour\n# Should print REPLY\n${CLI} EXISTS absent`), '0', '1'],
  [block(`# Read it back (expect REPLY)\n${CLI} EXISTS colour`), '1', '0'],
  [block(`${CLI} SET a b\n# Expected: REPLY`), 'OK', '(error) READONLY You cannot write'],
  [block(`${CLI} INFO replication\n# Expected: REPLY`), 'role:master', 'role:slave'],
  [block(`${CLI} INFO replication | grep connected_slaves\n# Expected: REPLY`), '2', '3'],
  [block(`${CLI} CONFIG GET maxmemory-policy\n# Expected: REPLY`), '"noeviction"', 'allkeys-lru'],
  [block(`$ ${CLI} EXISTS colour\nREPLY\n$ ${CLI} EXISTS absent\n(integer) 0`), '(integer) 1', '(integer) 0'],
  [block(`${SESSION}\n127.0.0.1:6379> PING\nPONG\n127.0.0.1:6379> GET colour\nREPLY`), '"blue"', '"red"'],
  [block(`${SESSION}\nPING\nGET colour\n# Expected: REPLY`), '"blue"', '"red"'],
  [`${block(`${CLI} GET colour`)}\nOutput:\n\n${block('REPLY', '')}`, '"blue"', '(nil)'],
  [`${block(`${CLI} EXISTS colour`)}\n**Expected:** REPLY\n`, '1', '0'],
])('%j passes with %s and fails with %s', async (text, right, wrong) => {
  expect(await verdictOf(text.replace('REPLY', right))).toBe('ok');
  expect(await verdictOf(text.replace('REPLY', wrong))).toBe('wrong');
});

test.each([
  `${CLI} GET colour # should be fast`,
  `${CLI} EXISTS colour # expect 5 seconds of delay`,
  `${CLI} EXISTS colour # if it was deleted, expect 0`,
  `$ ${CLI} DBSIZE\n(integer) 512`,
])('%j expects no particular reply', async (text) => {
  expect(await verdictOf(block(text))).toBe('ok');
});

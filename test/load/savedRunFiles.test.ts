import { appendFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { ownerComment, savedRunPath, writeSavedRun } from '../../src/input/scenarioWriter/savedRunFiles.ts';
import { writeFiles } from '../support/inputFiles.ts';

test('a saved run is replaced, unless the user wrote or edited the file', () => {
  const folder = writeFiles({ 'worst.yaml': 'deployment: /shop\n' });
  const save = () => {
    const file = savedRunPath(folder, 'worst', '/shop');
    writeSavedRun(file, `# ${ownerComment(folder, '/shop')}\nname: Grüße\n`);
    return file;
  };
  const first = save();
  expect([basename(first), save()]).toEqual(['worst-shop.yaml', first]);
  appendFileSync(first, '# a note\n');
  expect(basename(save())).toBe('worst-shop-2.yaml');
});

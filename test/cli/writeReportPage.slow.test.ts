import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { writeReportPage } from '../../src/cli/writeReportPage.ts';
import { html } from '../../src/util/html/markup.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test('a report holds no absolute path of its arguments', () => {
  const file = `${temporaryFolder()}/report.html`;
  const request = { target: '/home/r&d/shop', file: [resolve('ops/ha.yaml')], runs: 1 };
  writeReportPage(
    file,
    html`<main>${request.target}/a.conf -f ${request.file[0]} dir /data</main>`.markup,
    request,
  );
  expect(readFileSync(file, 'utf8')).toBe('<main>shop/a.conf -f ops/ha.yaml dir /data</main>');
});

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { writeReportPage } from '../../src/cli/writeReportPage.ts';
import { withOutputFiles } from '../../src/util/files/outputFiles.ts';
import { html } from '../../src/util/html/markup.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test('a report holds no absolute path of its arguments', async () => {
  const file = `${temporaryFolder()}/report.html`;
  const request = { target: '/home/r&d/shop', file: [resolve('ops/ha.yaml')], runs: 1 };
  const page = html`<main>${request.target}/a.conf -f ${request.file[0]} dir /data</main>`.markup;
  const paths = { files: [{ option: '--html', path: file }], folders: [], named: [] };
  await withOutputFiles(paths, async () => writeReportPage(page, request));
  expect(readFileSync(file, 'utf8')).toBe('<main>shop/a.conf -f ops/ha.yaml dir /data</main>');
});

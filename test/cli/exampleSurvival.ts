import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sharedFolder } from '../support/sharedFolder.ts';
import { runInFormats } from '../support/stages.ts';

export const SURVIVE_CALL = 'survive examples/redis-ha --runs 1';

/** The outputs of that call as text and as JSON, and the file of its HTML report. All tests share one analysis. */
export async function exampleSurvival() {
  const folder = await sharedFolder('survival', async (out) => {
    const formats = [[], ['--json'], ['--html', join(out, 'page.html')]];
    const [text, json] = await runInFormats(SURVIVE_CALL.split(' '), formats);
    writeFileSync(join(out, 'outputs.json'), JSON.stringify([text, json]));
  });
  return {
    outputs: JSON.parse(readFileSync(join(folder, 'outputs.json'), 'utf8')),
    pageFile: join(folder, 'page.html'),
  };
}

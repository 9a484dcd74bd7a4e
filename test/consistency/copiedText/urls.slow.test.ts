/** The login of a URL reaches no error, wherever the URL is given. None of these calls connects. */
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { MARKER } from './markers.ts';

const ADDRESS = 'app:qvz@127.0.0.1:1';

test.for([
  `snapshot ${ADDRESS}`,
  `snapshot redis://${ADDRESS}/one`,
  `run ${ADDRESS}`,
  `check sentinel://${ADDRESS}/shop`,
  `explain http://${ADDRESS}`,
  `lab redis://${ADDRESS}`,
  `import redis://${ADDRESS}`,
  `alerts rules.yml redis://${ADDRESS}`,
  `compare redis://${ADDRESS} example:basic`,
  `compare run.json redis://${ADDRESS}`,
  `test example:basic --baseline redis://${ADDRESS}`,
  `worker redis://${ADDRESS}/one`,
  'worker redis://127.0.0.1:1?password=qvz',
  'explore example:basic --on sentinel://127.0.0.1:1/shop?password=qvz',
])('%s', async (call) => {
  const { status, out, err } = await runCli(call.split(' '));
  expect(status).toBe(2);
  expect((out + err).match(MARKER)).toBeNull();
});

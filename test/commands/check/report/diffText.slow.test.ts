import { expect, test } from 'vitest';
import { diffText } from '../../../../src/commands/check/report/diffText.ts';
import { createPaint } from '../../../../src/util/text/terminalColours.ts';

const SERVICE = 'services:\n  a:\n    image: redis\n';

test.each([
  [
    'f',
    '- --masterauth\n- winter\n',
    '- --masterauth\n- sunshine\n',
    '2\n- masterauth ******\n+ masterauth ******',
  ],
  ['f', 'hz 5\n', `hz 5\n--masterauth \${KEY:-sunshine}\n`, '2\n+ masterauth ******'],
  [
    'f',
    'tool winter; redis-server --hz 5\n',
    'tool winter; redis-server --hz 5 --appendonly yes\n',
    '1\n+ appendonly yes',
  ],
  ['f', 'cp winter /a\n', '[ -f /a ] || cp winter /a\n', '1 is edited'],
  [
    'f',
    'echo "sentinel monitor m a 6379 1" >f\n',
    'echo "sentinel monitor m a 6379 2" >f\n',
    '1\n- sentinel monitor m a 6379 1\n+ sentinel monitor m a 6379 2',
  ],
  [
    'f.yaml',
    SERVICE,
    `${SERVICE}    volumes: [a:/data] # winter\n    environment: [KEY=winter, REDIS_AOF_ENABLED=yes, REDIS_PASSWORD=1234]\n`,
    '4\n+ services.a.volumes: a:/data\n+ REDIS_AOF_ENABLED=yes\n+ REDIS_PASSWORD=…',
  ],
])('shows the settings of an edit, and no other text: %s with %j', (file, before, after, lines) => {
  expect(diffText([{ file, before, after }], ['m'], createPaint(false))).toBe(`${file}\n  line ${lines}`);
});

import { expect, test } from 'vitest';
import { KNOWN_MESSAGES } from '../../../src/domain/secrets/knownMessages.ts';
import { MESSAGE_FIELDS } from '../../../src/domain/secrets/messageFields.ts';
import { shownMessage } from '../../../src/domain/secrets/shownMessage.ts';

test.for([
  '+sdown slave 10.0.0.2:6379 10.0.0.2 6379 @ shop <ip> 6379',
  '+set master shop 10.0.0.1 6379 down-after-milliseconds 5000',
  'Connecting to PRIMARY :6379',
  'Failed opening the temp RDB file temp-1.rdb (in server root dir /data) for saving: Permission denied',
  ">>> 'sentinel monitor shop cache-0.shop.svc 6379 2'",
  ">>> 'sentinel monitor shop  6379 2'",
  "Error in applying operation '+client|setinfo': Unknown command or category name in ACL",
])('%s stays whole', (line) => {
  expect(shownMessage(line)).toBe(line);
});

test.for([
  ['tulips', '…'],
  ['Unable to AUTH to MASTER: -ERR tulips', 'Unable to AUTH to MASTER: -ERR …'],
  ['tulips: No space left on device', '…: No space left on device'],
  ["Failed to resolve hostname 'redis://:tulips@cache'", "Failed to resolve hostname '…'"],
  ["ERR unknown command 'tulips'", "ERR unknown command '…'"],
  ['+set master shop 10.0.0.1 6379 auth-pass tulips', '+set master shop 10.0.0.1 6379 …'],
  [">>> 'maxmemroy tulips'", ">>> 'maxmemroy …'"],
  [">>> 'requirepass tulips roses'", ">>> 'requirepass ****** ******'"],
])('%s becomes %s, and then stays so', ([line, shown]) => {
  expect(shownMessage(line)).toBe(shown);
  expect(shownMessage(shown)).toBe(shown);
});

test('each field of a message has a form, and each form is used', () => {
  const used = KNOWN_MESSAGES.flatMap((message) => message.match(/(?<=\{)\w+(?=\})/g) ?? []);
  expect(new Set(used)).toEqual(new Set(Object.keys(MESSAGE_FIELDS)));
});

import { expect, test } from 'vitest';
import { diffText } from '../../../../src/commands/check/report/diffText.ts';
import { rememberPasswords } from '../../../../src/util/text/knownPasswords.ts';
import { createPaint } from '../../../../src/util/text/terminalColours.ts';

test.each([
  ['- --masterauth\n- winter\n', '- --masterauth\n- sunshine\n', '- - ******\n+ - ******'],
  ['hz 5\n', `hz 5\n--masterauth \${KEY:-sunshine}\n`, `+ --masterauth \${KEY:-******}`],
])('masks a password that is an ordinary word: %j', (before, after, lines) => {
  rememberPasswords(['winter', 'sunshine']);
  expect(diffText([{ file: 'f', before, after }], [], createPaint(false))).toBe(`f\n  line 2\n${lines}`);
});

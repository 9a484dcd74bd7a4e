import { expect, onTestFinished, test } from 'vitest';
import { nextRow } from '../../src/cli/footer.ts';
import { rememberTypedArgs } from '../../src/cli/typedOptions.ts';
import { sentinelsimCommand } from '../../src/util/text/shellCommand.ts';

const LONG = [
  '--fault',
  'partition redis-1,sentinel-1,app from redis-2,redis-3,sentinel-2,sentinel-3 for 30s',
];
const SHORT = ['--fault', 'crash redis-1'];

test.each([
  [
    'long options are named',
    LONG,
    [...LONG, '--seed', '3'],
    'sentinelsim explain . --seed 3 (add your --fault)',
  ],
  ['short ones can be pasted', SHORT, SHORT, null],
  ['--verbose keeps all', [...LONG, '--verbose'], LONG, null],
  ['a flag stays if only some of its values apply', [...LONG, ...SHORT], LONG, null],
  ['options that the user has not typed stay', SHORT, LONG, null],
])('in Next, %s', (_, typed, suggested, brief) => {
  rememberTypedArgs(['run', '.', ...typed]);
  onTestFinished(() => rememberTypedArgs([]));
  const command = sentinelsimCommand('explain', ['.', ...suggested]);
  expect(nextRow([command])).toEqual([`Next     ${brief ?? command}`]);
});

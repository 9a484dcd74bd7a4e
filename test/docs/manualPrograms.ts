/** The TypeScript programs of the manual, and the edits that make their claims false. */
import { readFileSync } from 'node:fs';

export const [GUIDE, START, CI] = [
  'docs/properties.md',
  'docs/getting-started.md',
  'examples/ci/failover.test.ts',
];

/** The file, a part of the test's title, the edit, and the error. */
export const EDITS = [
  ['README.md', '', 'lost < 2', 'lost < 3', /returning false/],
  [GUIDE, '', 'Math.max(quorum, 3)', 'quorum', /expected false to be true/],
  [
    GUIDE,
    '',
    'minReplicasToWrite: 1, minReplicasMaxLag',
    'minReplicasToWrite: 0, minReplicasMaxLag',
    /less than or equal/,
  ],
  [GUIDE, '', "load: '1mb/s'", "load: '5mb/s'", /no partial-resync/],
  [GUIDE, '', 'downAfter + 1300', 'downAfter + 100', /no \+sdown/],
  [GUIDE, '', 'downAfterMs + 3000', 'downAfterMs + 100', /to be less than/],
  [
    GUIDE,
    '',
    /crash: '@master'(, for: '20s'.*defineCluster\()/s,
    "crash: ['@master', '@replicas']$1{ settings: { appendonly: 'no' } }",
    /increment,crash,increment/,
  ],
  [GUIDE, '', /const key = .*/, 'const key = master;', /both won epoch/],
  [GUIDE, '', '.lostWrites === 0', '.lostWrites >= 0', /to throw/],
  [START, 'downtime within', /downtime within \d+s/, 'downtime within 1s', /within 1s of app: observed/],
  [CI, 'downtime within', /downtime within \d+s/, 'downtime within 1s', /within 1s of app: observed/],
  [CI, 'a master crash', "crash: '@master'", "crash: ['@master', '@sentinels']", /to be 1/],
  [CI, 'on its own', 'defineCluster({', 'defineCluster({ quorum: 1,', /only its own report/],
];

export function programsOf(file) {
  const text = readFileSync(file, 'utf8');
  return file === CI ? [text] : [...text.matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code);
}

import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';

const MONITOR = 'sentinel monitor m 10.5.0.2 6379 2';

test.each([
  ['read it as it is', 'redis-sentinel /c/s.conf', true],
  ['each write it anew', `sh -c 'echo ${MONITOR} > /c/s.conf && redis-sentinel /c/s.conf'`, false],
])('the IDs of Sentinels that share a file and %s', (_, command, isShared) => {
  const sentinel = `{ image: "redis:7.2", command: "${command}", volumes: ["./c:/c"] }`;
  const root = writeFiles({
    'c/s.conf': `${MONITOR}\n`,
    'compose.yaml': `services:
  a: { image: "redis:7.2", networks: { default: { ipv4_address: 10.5.0.2 } } }
  s1: ${sentinel}
  s2: ${sentinel}
networks: { default: { ipam: { config: [{ subnet: 10.5.0.0/24 }] } } }
`,
  });
  const { sentinels, notes } = prepare(root).scenario.deployment;
  expect(sentinels.map(({ config }) => config.myId !== '')).toEqual([isShared, isShared]);
  expect(notes.map(({ message }) => message).join()).toContain('share one config file');
});

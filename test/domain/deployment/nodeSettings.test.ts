import { expect, test } from 'vitest';
import { withNodeSettings } from '../../../src/domain/deployment/config/nodeSettings.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { writeFleet } from '../../support/fleet.ts';

test.for([
  ['appendonly', 'no', { isOn: true, permissions: [{ channels: [] }] }],
  ['acl-pubsub-default', 'allchannels', { isOn: true, permissions: [{ channels: ['*'] }] }],
  ['user app', 'off', { isOn: false }],
] as const)('the users of a node after the setting %s', ([name, value, app]) => {
  const folder = writeFleet(1, { 'redis-1-1': 'user app on nopass\nuser other on nopass' });
  const node = prepare(folder).scenario.deployment.redis.find((each) => each.name === 'redis-1-1')!;
  const { config } = withNodeSettings(node, [{ node: node.name, name, value }]);
  expect(config.users).toMatchObject([app, { name: 'other' }]);
});

/** Default values for the settings that a scenario omits. */
import type { Range } from '../../../models/random.ts';
import type { ClientPlan, LinkConditions } from './scenario.ts';

export const DEFAULT_SETTLE_US: Range = { min: 15_000_000, max: 25_000_000 };
export const DEFAULT_VALUE_BYTES = 100;
export const DEFAULT_CONDITIONS: Required<Omit<LinkConditions, 'bandwidthBytesPerSecond'>> = {
  latencyUs: 50,
  jitterUs: 0,
  lossPerMillion: 0,
};

export const DEFAULT_CLIENT: Omit<ClientPlan, 'name'> = {
  at: null,
  discover: 'sentinel',
  connect: null,
  rediscover: 'on-error',
  writeUs: null,
  readsUs: null,
  timeoutUs: 1_000_000,
  subscribe: false,
  user: null,
  password: null,
  fromUs: -2_000_000,
};

/** All outages that `check` can simulate, by name. */
import type { OutageName } from '../../../input/lint/fault.ts';
import { CLIENT_OUTAGES } from './applications.ts';
import { INITIAL_MASTER_OUTAGES } from './first.ts';
import { POST_FAILOVER_OUTAGES } from './next.ts';
import type { Outage } from './outage.ts';

export const OUTAGES: Readonly<Record<OutageName, Outage>> = { ...INITIAL_MASTER_OUTAGES, ...POST_FAILOVER_OUTAGES, ...CLIENT_OUTAGES };

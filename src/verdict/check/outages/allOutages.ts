/** All outages that `check` can simulate, by name. */

import type { OutageName } from '../../../lint/findingFault.ts';
import { CLIENT_OUTAGES } from './clientOutages.ts';
import { INITIAL_MASTER_OUTAGES } from './initialMasterOutages.ts';
import type { Outage } from './outage.ts';
import { POD_OUTAGES } from './podOutages.ts';
import { POST_FAILOVER_OUTAGES } from './postFailoverOutages.ts';

export const OUTAGES: Readonly<Record<OutageName, Outage>> = {
  ...INITIAL_MASTER_OUTAGES,
  ...POST_FAILOVER_OUTAGES,
  ...CLIENT_OUTAGES,
  ...POD_OUTAGES,
};

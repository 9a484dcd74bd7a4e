/** All outages that `check` can simulate, by name. */
import type { OutageName } from '../../../input/lint/fault.ts';
import { APPLICATIONS } from './applications.ts';
import { FIRST } from './first.ts';
import { NEXT } from './next.ts';
import type { Outage } from './outage.ts';

export const OUTAGES: Readonly<Record<OutageName, Outage>> = { ...FIRST, ...NEXT, ...APPLICATIONS };

/** The lab loads this cause at first. A bundler cannot drop the others of its topic, whose fixes are computed. */
import type { Cause } from './cause.ts';

export const noSentinel: Cause = {
  id: 'no-sentinel',
  title: 'there is no Sentinel',
  meaning: 'Replication alone promotes no replica.',
  fix: 'Run three Sentinels on three separate hosts.',
};

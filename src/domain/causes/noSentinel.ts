/** Kept apart from the other causes about Sentinels, so that the first download of the lab does not include those. */
import type { Cause } from './cause.ts';

export const noSentinel: Cause = {
  id: 'no-sentinel',
  title: 'there is no Sentinel',
  meaning: 'Replication alone promotes no replica.',
  fix: 'Run three Sentinels on three separate hosts.',
};

/** What a change of these settings costs. Any advice that touches one of them ends with its sentence. */
import { twoSidedTradeOff } from '../../domain/deployment/changes/tradeOffs.ts';

export const MIN_REPLICAS_TRADE_OFF = twoSidedTradeOff('the setting', {
  setting: 'min-replicas-to-write',
  direction: 'raise',
});

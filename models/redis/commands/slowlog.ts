/** SLOWLOG: commands that kept the server busy. */

import type { Request } from '../../commands.ts';
import { addressOf } from '../../connection/clientListLine.ts';
import type { Host } from '../../process.ts';
import { requestWords } from '../../requestWords.ts';
import { unixSeconds } from '../clock.ts';
import type { Client, RedisState } from '../state.ts';

/**
 * The default of `slowlog-log-slower-than`. The setting is ignored, since simulated commands take either no
 * time or far more.
 */
export const SLOW_US = 10_000;

export function addToSlowlog(
  state: RedisState,
  host: Host,
  client: Client,
  request: Request,
  sinceUs: number,
): void {
  const { slowlog, counts, config } = state;
  slowlog.unshift({
    id: counts.slow++,
    wallSec: unixSeconds(host),
    tookUs: host.nowUs - sinceUs,
    words: requestWords(request),
    address: addressOf(client),
    name: client.name,
  });
  while (slowlog.length > config.slowlogMaxLen) slowlog.pop();
}

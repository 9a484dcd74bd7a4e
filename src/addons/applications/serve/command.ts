/** `sentinelsim serve`: serves a simulated cluster on loopback ports until it is interrupted. */

import type { CommandHost } from '../../../cli/command.ts';
import { EventFeed } from '../../../cli/eventFeed.ts';
import { MAX_PORT } from '../../../cli/options/integerOptions.ts';
import { printConfigWarnings, printText, printToStderr } from '../../../cli/printing.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { loadNotesOf } from '../../../domain/verdict/notChecked.ts';
import { prepare } from '../../../load/prepare.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { ServeRequest } from './arguments.ts';
import { lowerSpeedWarning, notSimulatedWarning, servedClusterText } from './report/servedClusterText.ts';
import { ServedCluster } from './servedCluster.ts';

/** Events of this long are merged, so that what all Sentinels log takes one line. */
const PRINT_EVERY_MS = 250;

export async function serveCommand(
  request: ServeRequest,
  { output, interrupted }: CommandHost,
): Promise<number> {
  const stopped = new Promise((resolve) => {
    if (interrupted.aborted) resolve(null);
    interrupted.addEventListener('abort', resolve);
    // Test fixtures end a server with SIGTERM.
    process.once('SIGTERM', resolve);
  });
  const prepared = prepare(request.target, request);
  const { redis, sentinels } = prepared.scenario.deployment;
  const portCount = redis.length + sentinels.length + 1;
  if (request.port + portCount - 1 > MAX_PORT) {
    throw new UsageError(
      `error: ${portCount} ports from ${request.port} would exceed ${MAX_PORT}.\nFix: Use a lower --port.`,
    );
  }
  printConfigWarnings(output, loadNotesOf(prepared.scenario.deployment), request.target, false, request);
  const cluster = new ServedCluster(prepared, request);
  cluster.onNotSimulated = (name) => printToStderr(output, notSimulatedWarning(name));
  const feed = new EventFeed(cluster.simulation);
  const paint = createPaint(output.colour);
  let timer: NodeJS.Timeout | undefined;
  try {
    const addresses = await cluster.start((reached) =>
      printToStderr(output, lowerSpeedWarning(request.speed, reached)),
    );
    printText(
      output,
      request.json
        ? JSON.stringify(addresses)
        : servedClusterText(cluster.simulation, addresses, request, paint),
    );
    timer = setInterval(() => {
      const lines = request.json ? [] : feed.readNewWithActions(paint);
      if (lines.length > 0) printText(output, lines.join('\n'));
      cluster.releaseMemory();
      feed.skip();
    }, PRINT_EVERY_MS);
    await stopped;
  } finally {
    clearInterval(timer);
    cluster.close();
  }
  return 0;
}

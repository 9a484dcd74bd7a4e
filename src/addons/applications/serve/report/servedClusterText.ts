/** The screen that `sentinelsim serve` starts with. */

import { redisView } from '../../../../../models/redis/index.ts';
import { substitutesText } from '../../../../cli/footer.ts';
import {
  applicationCredentials,
  sentinelClientCredentials,
} from '../../../../domain/deployment/credentials.ts';
import { runningRedis } from '../../../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { alignColumns } from '../../../../util/text/columns.ts';
import { escapeLine } from '../../../../util/text/escapes.ts';
import { formatList } from '../../../../util/text/format.ts';
import { shellCommand } from '../../../../util/text/shellCommand.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import type { ServedAddresses, ServeOptions } from '../servedCluster.ts';

const MAX_NODE_ROWS = 14;

export function servedClusterText(
  { cluster }: Simulation,
  { nodes, sentinels, masterName, control }: ServedAddresses,
  { speed, seed }: ServeOptions,
  paint: Paint,
): string {
  const { deployment } = cluster.scenario;
  const masters = new Set(
    runningRedis(cluster)
      .filter(({ state }) => redisView(state).role === 'master')
      .map(({ name }) => name),
  );
  const rows = [
    ...deployment.sentinels.map(({ name }) => [name, 'Sentinel']),
    ...deployment.redis.map(({ name }) => [name, masters.has(name) ? 'master' : 'replica']),
  ].map(([name, role]) => [escapeLine(name!), role!, `${nodes[name!]!.host}:${nodes[name!]!.port}`]);
  const omitted =
    rows.length > MAX_NODE_ROWS ? [`  and ${rows.length - MAX_NODE_ROWS} more; --json lists all`] : [];
  const withPassword = [
    ...(deployment.redis.some(({ config }) => applicationCredentials(config).password !== null)
      ? ['servers']
      : []),
    ...(deployment.sentinels.some(({ config }) => sentinelClientCredentials(config).password !== null)
      ? ['Sentinels']
      : []),
  ];
  const pace = speed === 1 ? 'in real time' : `at ${speed} × real time`;
  const lookup = [
    'redis-cli',
    '-p',
    `${sentinels[0]?.port}`,
    'SENTINEL',
    'get-master-addr-by-name',
    `${masterName}`,
  ];
  return [
    paint.bold(
      `Serving ${escapeLine(deployment.name)}, simulated${substitutesText(deployment)} ${pace} with seed ${seed}. Press Ctrl-C to stop.`,
    ),
    '',
    ...alignColumns(rows.slice(0, MAX_NODE_ROWS), 2).map((line) => `  ${line}`),
    ...omitted,
    '',
    ...(withPassword.length === 0
      ? []
      : [`The ${formatList(withPassword)} need the password from your configuration.`]),
    ...(masterName === null ? [] : [`Find the master:   ${escapeLine(shellCommand(lookup))}`]),
    `Crash the master:  curl -d '{"kill":"@master"}' ${control}/inject`,
    `Show all nodes:    curl ${control}/status`,
    '',
    '',
  ].join('\n');
}

export function lowerSpeedWarning(speed: number, reachedSpeed: number): string {
  const reached = Number(reachedSpeed.toPrecision(2));
  return `warning: This machine cannot keep --speed ${speed}. The cluster ran at about ${reached}, so its events come later.\nFix: Use a lower --speed.`;
}

export function notSimulatedWarning(name: string): string {
  return `warning: A client used ${escapeLine(name)}, which sentinelsim does not simulate. A real server would act differently.\nFix: Test that code against a real server.`;
}

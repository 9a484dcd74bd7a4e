/** What health checks call in a container, in a world of their own. */

import type { World } from '../../../engine/world.ts';
import { redisCli } from '../../../simulation/console/redisCli.ts';
import { nodeAt } from '../../../simulation/run/addresses.ts';
import { applyAction } from '../../../simulation/run/applyAction.ts';
import type { Cluster } from '../../../simulation/run/cluster.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import type { RunningContainer } from '../containers/box.ts';
import type { Probe } from '../containers/health.ts';
import { hasProgram } from '../containers/programs.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Command, failed, printed, readOptions } from '../shell/call.ts';
import type { Shell } from '../shell/shell.ts';
import { secondsOf } from './tools.ts';

/** Where the next check is made. */
interface Bench {
  world: World;
  /** Then Docker gives it up. */
  untilUs: number;
}

/** Programs that are not followed, and those that an image may lack. */
const OTHERS = ['curl', 'wget', 'python3', 'python', 'node', 'pg_isready', 'redis-check-rdb'];

function probeCommands(
  box: RunningContainer,
  cluster: Cluster,
  bench: Bench,
): Readonly<Record<string, Command>> {
  const [node] = box.nodes;
  const ifThere =
    (name: string, command: Command): Command =>
    (call) =>
      hasProgram(box.image, name) ? command(call) : failed(`sh: ${name}: not found`, 127);
  const cli: Command = ({ args, stdin, env }) => {
    const { world, untilUs } = bench;
    const ours = { ...cluster, world };
    const play = {
      do: (verb: Parameters<typeof applyAction>[2]) => applyAction(ours, [[node!]], verb),
      step: () => world.nextUs <= untilUs && world.step(),
    };
    const patienceMs = Math.max(0, untilUs - world.nowUs) / 1000;
    return redisCli(play, node, args, { stdin, tty: false, env: { ...env }, patienceMs });
  };
  const connect: Command = ({ args }) => {
    const [name = '', port = '0'] = readOptions(args, 'w', true).rest;
    const ours = { ...cluster, world: bench.world };
    const found = nodeAt(ours, { host: name, port: Number(port) }, node!);
    return found !== undefined && processOf(ours, found).status !== 'down' ? printed() : failed('', 1);
  };
  return {
    ...Object.fromEntries(OTHERS.map((name) => [name, ifThere(name, () => printed())])),
    nc: ifThere('nc', connect),
    'redis-cli': cli,
    'valkey-cli': cli,
    hostname: () => printed(`${box.place.hostname}\n`),
    sleep: ({ args }) => {
      const us = args.reduce((sum, time) => sum + secondsOf(time), 0) * 1_000_000;
      bench.world.runUntil(Math.min(bench.untilUs, bench.world.nowUs + Math.round(us)));
      return printed();
    },
  };
}

/** Makes health checks. Those of containers without Redis are not simulated, and go well. */
export function probeIn(host: DockerHost): Probe {
  const places = new Map<RunningContainer, { readonly bench: Bench; readonly shell: Shell }>();
  const open = (box: RunningContainer, bench: Bench) => {
    const place = {
      bench,
      shell: host.containers.shellIn(box, probeCommands(box, host.site.play.cluster, bench)),
    };
    places.set(box, place);
    return place;
  };
  return async (box, { words, timeoutMs }, world) => {
    if (box.nodes.length === 0) return { exitCode: 0, output: '', tookMs: 0 };
    const bench = { world: world.fork(), untilUs: world.nowUs + timeoutMs * 1000 };
    const place = places.get(box) ?? open(box, { ...bench });
    Object.assign(place.bench, bench);
    const [name = '', , script = ''] = words;
    if (!hasProgram(box.image, name)) return { exitCode: -1, output: `${name}: not found`, tookMs: 0 };
    const text = name === '/bin/sh' ? script : words.map(quoted).join(' ');
    const { stdout, stderr, exitCode } = await place.shell.call(text, '', { SIM_PIPED: '1' });
    const tookMs = (bench.world.nowUs - world.nowUs) / 1000;
    if (tookMs < timeoutMs) return { exitCode, output: stdout + stderr, tookMs };
    return { exitCode: -1, output: `Health check exceeded timeout (${timeoutMs / 1000}s)`, tookMs };
  };
}

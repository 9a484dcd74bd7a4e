/** What can be called in a container. */
import { getCommandNames } from 'just-bash/browser';
import { isLoopback } from '../../../../models/network/address.ts';
import type { RunningContainer } from '../containers/box.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, type Command, failed, printed } from '../shell/call.ts';
import { targetIn } from './reaching.ts';
import { date, ping, sleep, tar } from './tools.ts';

const CLIS = ['redis-cli', 'valkey-cli'];
const SERVERS = /^(?:redis|valkey)-(?:server|sentinel)$/;
/** `box`: null: one that runs beside the deployment, on `network`. */
export function insideCommands(
  host: DockerHost,
  box: RunningContainer | null,
  network: string,
): Readonly<Record<string, Command>> {
  const { site } = host;
  const isTty = (env: Readonly<Record<string, string>>) => env.SIM_TTY === '1' && env.SIM_PIPED !== '1';
  const from = (): string | undefined => {
    if (box !== null && box.nodes.length > 0) return box.nodes[0];
    if (network === 'host') return undefined;
    const names = site.project?.networkNames;
    const own =
      box === null
        ? [...(names ?? [])].filter(([, name]) => name === network).map(([key]) => key)
        : [...box.place.addresses.keys()];
    const beside = site.boxes.find(
      (each) => each.nodes.length > 0 && own.some((key) => each.place.addresses.has(key)),
    );
    return beside?.nodes[0];
  };
  const cli =
    (name: string): Command =>
    (call) => {
      const node = from();
      const { host: address, port } = targetIn(call.args);
      const isBeside = box === null || box.nodes.length === 0;
      if (isBeside && network !== 'host') {
        const refused = (text: string): Answer => {
          const answer = failed(`Could not connect to Redis at ${text}`);
          host.record(name, call.args, null, answer, call.isAsked);
          return answer;
        };
        if (isLoopback(address)) return refused(`${address}:${port}: Connection refused`);
        if (node === undefined) return refused(`${address}:${port}: Name or service not known`);
      }
      return host.cli(node, name, call, isTty(call.env));
    };
  const server: Command = ({ args }) => {
    const port = /--port\s+(\d+)/.exec(args.join(' '))?.[1];
    const nodes = (box?.nodes ?? []).filter((node) => !site.isUp(node));
    const meant = nodes.find((node) => port !== undefined && node.endsWith(`-${port}`)) ?? nodes[0];
    if (meant === undefined)
      return failed('Could not create server TCP listening socket *:6379: bind: Address already in use');
    site.startNodes([meant]);
    site.passCommand();
    return printed();
  };
  /** `kill -9 1`, `pkill redis-server`, `killall redis-sentinel` */
  const kill: Command = ({ args }) => {
    const text = args.join(' ');
    const nodes = box?.nodes.filter((node) => site.isUp(node)) ?? [];
    const isHard = /-(?:9|KILL|SIGKILL|s KILL)\b/.test(text);
    const isStop = /-(?:19|STOP|SIGSTOP)\b/.test(text);
    // The first process of a container takes no SIGKILL from inside.
    if (isHard && /\b1$/.test(text) && nodes.length === 1) return printed();
    if (nodes.length > 0)
      site.do(
        isStop
          ? { do: 'pause', target: nodes, forUs: null }
          : { do: isHard ? 'kill' : 'stop', target: nodes },
      );
    site.passCommand();
    return printed();
  };
  const names: ReadonlySet<string> = new Set(getCommandNames());
  const own: Record<string, Command> = {
    ...Object.fromEntries(CLIS.map((name) => [name, cli(name)])),
    'redis-server': host.noted('redis-server', server),
    'valkey-server': host.noted('valkey-server', server),
    kill: host.noted('kill', kill),
    pkill: host.noted('pkill', kill),
    killall: host.noted('killall', kill),
    ps: () =>
      printed(
        (box?.nodes ?? [])
          .map(
            (node, index) =>
              `${index + 1} redis     0:00 ${SERVERS.test(node) ? node : 'redis-server'} *:${node}\n`,
          )
          .join(''),
      ),
    ping: host.noted('ping', ping(host, from)),
    hostname: () => printed(`${box?.place.hostname ?? '0123456789ab'}\n`),
    sleep: sleep(host),
    date: date(host),
    tar,
  };
  for (const name of [
    'python3',
    'python',
    'node',
    'php',
    'ruby',
    'npm',
    'curl',
    'wget',
    'apk',
    'apt-get',
    'apt',
    'java',
    'rails',
    'redis-benchmark',
    'redis-check-aof',
    'redis-check-rdb',
  ]) {
    if (!names.has(name)) {
      own[name] = () => {
        host.unfollowed.push(name);
        return printed();
      };
    }
  }
  return own;
}

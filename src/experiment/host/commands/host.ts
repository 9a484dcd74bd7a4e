/** What can be called on the host. */
import { quoted } from '../../../util/text/shellCommand.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, type Call, type Command, failed, printed, readOptions } from '../shell/call.ts';
import { WATCHING } from '../shell/marks.ts';
import { compose } from './compose.ts';
import { docker } from './docker.ts';
import { kubectl } from './kubectl.ts';
import { make } from './make.ts';
import { wayFromHost } from './reaching.ts';
import { date, ping, sleep, tar } from './tools.ts';

/** Programs that people have, and that have nothing to do with the cluster. */
const UNFOLLOWED =
  `git npm npx node python python3 pip pip3 apt apt-get yum dnf brew apk curl wget openssl vi vim nano less more code open make go java mvn php
  composer journalctl dmesg iptables ip6tables ufw tc ip ss netstat lsof tcpdump nc telnet nslookup dig getent scp rsync crontab at mail top htop
  free df iostat vmstat sysctl helm aws gcloud az terraform ansible ansible-playbook redis-benchmark redis-check-aof redis-check-rdb promtool jq-web
  sentinelsim nginx psql mysql locust k6 ab wrk hey useradd usermod chown mount umount systemd-analyze update-rc.d dpkg rpm snap`.split(
    /\s+/,
  );

const LOOPS_MOST = 20;

/** A command that calls another one. */
const wrapper =
  (values: string, skipped = 0): Command =>
  ({ args, run, stdin }) => {
    const { rest } = readOptions(args, values);
    return run(rest.slice(skipped).map(quoted).join(' '), stdin);
  };

/** `at-the-master redis-cli`: somebody types into redis-cli, and does not say where. */
const typedAt =
  (host: DockerHost, nodeOf: () => string | null): Command =>
  (call) => {
    const node = nodeOf();
    return node === null
      ? failed('Could not connect to Redis at 127.0.0.1:6379: Connection refused')
      : host.cli(node, 'redis-cli', { ...call, args: ['-p', String(portOf(host, node))] }, true);
  };

function portOf({ site }: DockerHost, name: string): number {
  const { redis, sentinels } = site.deployment;
  return [...redis, ...sentinels].find((node) => node.name === name)!.config.port;
}

/** `systemctl restart redis`: where nodes are no containers, the one that is meant is the one that it can be. */
function serviceNode(host: DockerHost, unit: string, isStart: boolean): string | null {
  const { site } = host;
  const current = host.master();
  const { redis, sentinels } = site.deployment;
  const port = /\d{4,5}/.exec(unit)?.[0];
  const kind = /sentinel/.test(unit) ? sentinels : redis;
  const named = kind.find(({ name, config }) => unit.includes(name) || String(config.port) === port);
  if (named !== undefined) return named.name;
  const down = kind.find(({ name }) => !site.isUp(name));
  if (isStart && down !== undefined) return down.name;
  return kind === redis && current !== null ? current : (kind[0]?.name ?? null);
}

function systemctl(host: DockerHost, verb: string, unit: string): Answer {
  const { site } = host;
  if (!/redis|valkey|sentinel/.test(unit)) {
    if (!/^(?:daemon-reload|enable|disable)$/.test(verb)) host.unfollowed.push(`systemctl ${verb} ${unit}`);
    return printed();
  }
  if (site.boxes.length > 0)
    return failed(`Failed to ${verb} ${unit}.service: Unit ${unit}.service not found.`, 5);
  const node = serviceNode(host, unit, verb === 'start');
  if (node === null) return failed(`Unit ${unit}.service could not be found.`, 4);
  const stop = () => {
    site.do({ do: 'stop', target: [node] });
    site.passUntil(() => !site.isUp(node), 90_000);
  };
  if (verb === 'stop' || verb === 'restart') stop();
  if (verb === 'start' || verb === 'restart') site.startNodes([node]);
  site.passCommand();
  if (verb !== 'status' && verb !== 'is-active') return printed();
  const isUp = site.isUp(node);
  const text =
    verb === 'is-active'
      ? isUp
        ? 'active'
        : 'inactive'
      : `● ${unit}.service\n   Active: ${isUp ? 'active (running)' : 'inactive (dead)'}`;
  return { stdout: `${text}\n`, stderr: '', exitCode: isUp ? 0 : 3 };
}

export function hostCommands(host: DockerHost): Readonly<Record<string, Command>> {
  const cli =
    (name: string): Command =>
    (call) => {
      const way = wayFromHost(host, call.args);
      if ('node' in way) return host.cli(way.node, name, { ...call, args: way.args }, call.isShown);
      const answer = failed(way.refusal);
      host.record(name, call.args, null, answer, call.isAsked);
      return answer;
    };
  const composed: Command = (call) => compose(call, host);
  const container: Command = (call) => {
    const at = call.args.findIndex((word) => !word.startsWith('-'));
    return call.args[at] === 'compose'
      ? compose({ ...call, args: call.args.slice(at + 1) }, host)
      : docker(call, host);
  };
  const sentinel = () =>
    host.site.deployment.sentinels.find(({ name }) => host.site.isUp(name))?.name ?? null;
  const unfollowed = UNFOLLOWED.map((name): [string, Command] => [
    name,
    ({ args }: Call) => {
      host.unfollowed.push([name, ...args.slice(0, 1)].join(' '));
      return printed();
    },
  ]);
  const unfollowedBy = new Map(unfollowed);
  return {
    ...Object.fromEntries(unfollowed),
    make: async (call) => {
      const answer = await make(call);
      if (answer === null) return unfollowedBy.get('make')!(call);
      // Its recipes are told of by themselves.
      if (answer.stderr.startsWith('make: ***')) host.record('make', call.args, null, answer, call.isAsked);
      return answer;
    },
    docker: host.noted('docker', container),
    podman: host.noted('docker', container),
    'docker-compose': host.noted('docker compose', composed),
    'podman-compose': host.noted('docker compose', composed),
    'redis-cli': cli('redis-cli'),
    'valkey-cli': cli('valkey-cli'),
    'at-the-master': typedAt(host, () => host.master()),
    'at-a-sentinel': typedAt(host, sentinel),
    kubectl: host.noted('kubectl', (call) => kubectl(call, host)),
    systemctl: host.noted('systemctl', ({ args }) => {
      const { rest } = readOptions(args, 'n', true);
      return systemctl(host, rest[0] ?? '', rest[1] ?? '');
    }),
    service: host.noted('service', ({ args: [unit = '', verb = ''] }) => systemctl(host, verb, unit)),
    ping: host.noted(
      'ping',
      ping(host, () => undefined),
    ),
    sleep: sleep(host),
    date: date(host),
    tar,
    sudo: wrapper('u g user group'),
    nohup: wrapper(''),
    timeout: wrapper('k s kill-after signal', 1),
    watch: async ({ args, run }) => {
      const { rest } = readOptions(args, 'n interval');
      host.watch();
      return run(rest.join(' '));
    },
    [WATCHING]: () => {
      host.rounds++;
      const isEnough = host.rounds > 5 && host.isCalm();
      return isEnough || host.rounds > LOOPS_MOST ? failed('', 1) : printed();
    },
    kill: () => printed(),
    jobs: () => printed(),
    ssh: async ({ args, run }) => {
      const { rest } = readOptions(args, 'i p l o');
      return rest.length > 1 ? run(rest.slice(1).join(' ')) : printed();
    },
  };
}

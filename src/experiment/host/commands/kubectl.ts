/** `kubectl` on the pods of a chart: a pod that is deleted comes back under its name, with its data. */

import type { RunningContainer } from '../containers/box.ts';
import { mastersOf } from '../containers/look.ts';
import { seconds } from '../containers/site.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type Answer,
  type Call,
  failed,
  has,
  type Options,
  optionOf,
  printed,
  readOptions,
  together,
} from '../shell/call.ts';
import { logsOf } from './containerViews.ts';
import { columns } from './table.ts';

type Verb = (call: Call, host: DockerHost) => Answer | Promise<Answer>;

const VALUES =
  'n namespace c container l selector o output f filename tail since timeout context replicas grace-period for kubeconfig';
/** Until another pod is scheduled in its place, and its volume is attached. */
const RESCHEDULED_S = 5;

/** As the hook has them. */
const PAUSED_MS = '22000';
const HANDOVER_MS = 20_000;

const NOT_FOUND = (name: string) => failed(`Error from server (NotFound): pods "${name}" not found`);

function podCalled({ site }: DockerHost, name: string): RunningContainer | undefined {
  const plain = name.replace(/^(?:pods?|po)\//, '');
  return site.boxes.find((box) => box.name === plain);
}

const exec: Verb = ({ args, stdin, isShown, isTyped }, host) => {
  const border = args.indexOf('--');
  const options = readOptions(border < 0 ? args : args.slice(0, border), VALUES, border >= 0);
  const [name = '', ...rest] = options.rest;
  const words = border < 0 ? rest : args.slice(border + 1);
  const pod = podCalled(host, name);
  if (pod === undefined) return NOT_FOUND(name);
  if (words.length === 0) return failed('error: you must specify at least one command for the container');
  const tty = has(options, 't', 'tty') && isTyped;
  return host.containers.runIn(pod, words, {
    stdin: has(options, 'i', 'stdin') ? stdin : '',
    tty,
    isShown: isShown && tty,
    env: {},
  });
};

/** The chart's preStop hook: who is the master holds its writers, and lets a Sentinel choose another before it goes. */
function handOver({ nodes }: RunningContainer, host: DockerHost): void {
  const { site } = host;
  const watcher = site.deployment.sentinels.find(({ name }) => site.isUp(name));
  for (const [name, master] of mastersOf(site)) {
    if (watcher === undefined || !nodes.includes(master)) continue;
    site.do({ do: 'command', target: [master], words: ['CLIENT', 'PAUSE', PAUSED_MS, 'WRITE'] });
    site.do({ do: 'command', target: [watcher.name], words: ['SENTINEL', 'FAILOVER', name] });
    site.passUntil(() => mastersOf(site).get(name) !== master, HANDOVER_MS);
  }
}

/** `isForced`: no hook is run, and nobody waits. */
function replace(pods: readonly RunningContainer[], host: DockerHost, isForced = false): void {
  if (isForced) host.site.kill(pods);
  else {
    for (const pod of pods) handOver(pod, host);
    host.site.stop(pods, 30_000);
  }
  host.site.pass(seconds(RESCHEDULED_S));
  host.site.start(pods);
}

const remove: Verb = ({ args: [kind = '', ...args] }, host) => {
  const options = readOptions(args, VALUES, true);
  const names = kind.includes('/') ? [kind, ...options.rest] : options.rest;
  if (!/^po/.test(kind)) {
    host.unfollowed.push(`kubectl delete ${kind}`);
    return printed();
  }
  const pods = names.map((name) => podCalled(host, name));
  replace(
    pods.filter((pod) => pod !== undefined),
    host,
    has(options, 'force'),
  );
  return together(
    names.map((name, index) =>
      pods[index] === undefined ? NOT_FOUND(name) : printed(`pod "${name}" deleted\n`),
    ),
  );
};

/** The chart keeps the password in a secret, in base64. */
function secret(options: Options, { site }: DockerHost): Answer {
  const format = optionOf(options, 'o', 'output') ?? '';
  const password = btoa(site.deployment.redis[0]!.config.requirepass);
  return printed(/jsonpath|template/.test(format) ? password : `data:\n  redis-password: ${password}\n`);
}

const get: Verb = ({ args: [kind = '', ...args] }, host) => {
  const options = readOptions(args, VALUES, true);
  if (/^secrets?\b/.test(kind)) return secret(options, host);
  if (has(options, 'w', 'watch')) host.watch();
  if (!/^(?:po|pods?|all)/.test(kind)) return printed();
  const rows = host.site.boxes.map((pod) => {
    const isUp = host.site.isRunning(pod);
    return [
      pod.name,
      `${isUp ? pod.nodes.length : 0}/${pod.nodes.length}`,
      isUp ? 'Running' : 'Pending',
      String(pod.restarts.count),
      '2m',
    ];
  });
  return printed(columns([['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE'], ...rows]));
};

const rollout: Verb = ({ args: [verb = ''] }, host) => {
  if (verb === 'restart') for (const pod of host.site.boxes.toReversed()) replace([pod], host);
  else host.unfollowed.push(`kubectl rollout ${verb}`);
  return printed();
};

const unfollowed =
  (name: string): Verb =>
  (_, host) => {
    host.unfollowed.push(`kubectl ${name}`);
    return printed();
  };

const VERBS: Readonly<Record<string, Verb>> = {
  exec,
  delete: remove,
  get,
  rollout,
  wait: () => printed(),
  logs: ({ args }, host) => {
    const options = readOptions(args, VALUES, true);
    const [name = '', container = optionOf(options, 'c', 'container')] = options.rest;
    const pod = podCalled(host, name);
    if (pod === undefined) return NOT_FOUND(name);
    const nodes = pod.nodes.filter((node) => node.endsWith('-sentinel') === (container === 'sentinel'));
    // Its -n is a namespace, not a number of lines.
    const given = new Map([...options.given].filter(([option]) => option !== 'n'));
    return logsOf([{ ...pod, nodes }], { ...options, given }, host, false);
  },
};

export async function kubectl(call: Call, host: DockerHost): Promise<Answer> {
  const { rest } = readOptions(call.args, VALUES);
  const [name = '', ...args] = rest;
  if (host.site.project !== null || host.site.boxes.length === 0) {
    host.unfollowed.push(`kubectl ${name}`);
    return printed();
  }
  host.site.passCommand();
  const verb = Object.hasOwn(VERBS, name) ? VERBS[name]! : unfollowed(name);
  return verb({ ...call, args }, host);
}

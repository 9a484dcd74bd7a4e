/** A cluster with an injected cause: its evidence, and its answers to the questions of `explain`. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { nodeLogOf } from '../../../../../src/addons/runbooks/console/nodeLog.ts';
import { runRedisCli } from '../../../../../src/addons/runbooks/console/redisCli.ts';
import { prepare } from '../../../../../src/load/prepare.ts';
import { Simulation } from '../../../../../src/simulation/run/simulation.ts';

export type Files = Record<string, string>;

export function simulatedIncident(path: string, seed: number) {
  const prepared = prepare(path);
  const { scenario } = prepared;
  // The questions take simulated time.
  const longer = { ...prepared, scenario: { ...scenario, durationUs: scenario.durationUs + 600e6 } };
  const simulation = new Simulation(longer, seed, { literalTicks: false, keepsLogs: true });
  simulation.runTo(scenario.durationUs);
  const { redis, sentinels } = scenario.deployment;
  const nodes = [...redis, ...sentinels];
  const logs: Files = Object.fromEntries(
    nodes.map(({ name }) => [`${name}.log`, nodeLogOf(simulation, name).join('\n')]),
  );
  const { topology } = parse(readFileSync(path, 'utf8'));
  const configs: Files = Object.fromEntries(
    Object.entries<unknown[]>({ ...topology.redis, ...topology.sentinels }).map(([name, lines]) => [
      `${name}.conf`,
      [`port ${name in topology.redis ? 6379 : 26379}`, ...lines.flat(3)].join('\n'),
    ]),
  );
  const { nameByAddress } = simulation.cluster;
  const hostOf = (node: string) => [...nameByAddress].findLast(([, name]) => name === node)?.[0] ?? node;

  const replies = new Map<string, Files>();
  /** A terminal session. The password is the one that `from` uses for that port. */
  const ask = (from: string, host: string, port: string, command: string): Files => {
    const line = `redis-cli -h ${host} -p ${port} ${command}`;
    const { config } = nodes.find(({ name }) => name === from)!;
    const own =
      port === '26379'
        ? config.requirepass
        : 'masters' in config
          ? config.masters[0]?.authPass
          : config.masterauth;
    const key = `${from} ${line}`;
    if (!replies.has(key)) {
      const env: Files = own ? { REDISCLI_AUTH: own } : {};
      const { stdout, stderr } = runRedisCli(simulation, from, line.split(' ').slice(1), {
        stdin: '',
        tty: true,
        env,
        timeoutMs: 2000,
      });
      const timeout = `Could not connect to Redis at ${host}:${port}: Connection timed out`;
      replies.set(key, { [`reply-${replies.size}.txt`]: `$ ${line}\n${stderr + stdout || timeout}\n` });
    }
    return replies.get(key)!;
  };
  const isUp = ({ name }: { name: string }) =>
    !Object.values(ask(name, hostOf(name), '26379', 'PING'))[0]!.includes('Could not connect');
  const running = sentinels.filter(isUp).map(({ name }) => name);
  const askSentinel = (name: string, command: string) => ask(name, hostOf(name), '26379', command);
  const askAll = (command: string): Files =>
    Object.assign({}, ...running.map((name) => askSentinel(name, command)));
  const master = sentinels[0]?.config.masters[0]?.name;

  /** Null if the simulation has no such output. */
  const answer = (question: string): Files | null => {
    const named = nodes.find(({ name }) => new RegExp(`(?:on|host of) ${name}\\b`).test(question))?.name;
    const [, host, port, command] = /^redis-cli -h (\S+) -p (\d+) ([A-Z ]+?)(?: on |$)/.exec(question) ?? [];
    const from =
      named ?? (question.includes('the replica') ? redis.at(-1)!.name : (running[0] ?? redis.at(-1)!.name));
    if (command !== undefined) return ask(from, host!, port!, command);
    const toAll = /^([A-Z ]+) on (?:every|each) Sentinel/.exec(question)?.[1];
    if (toAll !== undefined) return askAll(toAll);
    const toOne = /^(SENTINEL [A-Z]+) /.exec(question)?.[1];
    if (toOne !== undefined) return running.length === 0 ? null : askSentinel(from, `${toOne} ${master}`);
    const logged = nameByAddress.get(/^the log of ([\d.]+)/.exec(question)?.[1] ?? '');
    const replica = redis.at(-1)!.name;
    if (redis.length > 1 && /^the log of (?:the replica|one of the replicas)/.test(question))
      return { [`${replica}.log`]: logs[`${replica}.log`]! };
    if (logged !== undefined) return { [`${logged}.log`]: logs[`${logged}.log`]! };
    // A simulated host never runs out of memory.
    if (question.startsWith('dmesg')) return { 'dmesg.txt': '$ dmesg\n' };
    return question.startsWith('the config files') ? configs : null;
  };

  const pieces: Files[] = [
    ...Object.entries(logs).flatMap(([name, text]) => (text === '' ? [] : [{ [name]: text }])),
    ...running
      .slice(0, 1)
      .flatMap((name) =>
        ['MASTER', 'REPLICAS', 'SENTINELS', 'CKQUORUM'].map((each) =>
          askSentinel(name, `SENTINEL ${each} ${master}`),
        ),
      ),
    configs,
  ];
  const has = (...words: string[]) =>
    scenario.timeline.some(({ verb }) => words.every((word) => JSON.stringify(verb).includes(word)));
  /** The causes that the timeline adds to the one of the scenario. `about` is the address that a symptom concerns. */
  const furtherCauses = (about: string | null = null) => {
    const node = nameByAddress.get(about?.split(':')[0] ?? '');
    return [
      ...(has('"kill"', about === null ? '' : `"${node}"`) ? ['killed'] : []),
      ...(node !== undefined && (has('"kill"', `"${node}"`) || has('"stop"', `"${node}"`))
        ? ['node-unreachable']
        : []),
      ...(2 * running.length <= sentinels.length ? ['majority-lost'] : []),
      ...(has('REPLICAOF') ? ['outside-control'] : []),
      ...(has('REPLICAOF', '"r1"', '10.0.0.') ? ['master-is-replica'] : []),
      ...(has('"names"') ? ['name-not-resolved'] : []),
    ];
  };
  return { pieces, answer, furtherCauses };
}

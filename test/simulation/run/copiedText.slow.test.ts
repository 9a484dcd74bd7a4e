/** What a run says has no value of a timeline's command, and no word of a container's script. `§` stands for a secret. */
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { messageFields } from '../../../src/explain/trace/messageFields.ts';
import { logMessages } from '../../../src/explain/trace/recordTrace.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { composeProject, finishedRun, manifests } from '../../platforms/runtime/clusters.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { MARKER_SHAPES, markersIn, planted } from '../../support/plantedMarkers.ts';

const onMaster = (...commands) => commands.map((command) => ['@master', ...command.split(' ')]);
const onSentinels = (...commands) => commands.map((command) => ['@sentinels', ...command.split(' ')]);

const TIMELINES = {
  data: onMaster(
    ...[
      'SET key §',
      'GET key',
      'INCRBY count §',
      'HSET hash § §',
      'HGETALL hash',
      'RPUSH list § §',
      'LPOP list',
    ],
    ...['ECHO §', 'PING §', 'PUBLISH news §', 'EVAL § 0 §', 'GEOADD places § § §', 'JSON.SET key § §'],
  ),
  'malformed commands': [
    ...onMaster(
      ...[
        '§ § §',
        'CONFIG § §',
        'CONFIG SET § §',
        'CONFIG SET appendonly §',
        'CONFIG SET requirepass § §',
        'GET § §',
      ],
      ...[
        "ACL SETUSER app it's§ §",
        'ACL SETUSER app +§',
        'HELLO 3 §',
        'EXPIRE key 1 §',
        'CLIENT KILL TYPE §',
      ],
      ...['CLIENT § §', 'DEBUG § §', 'MODULE LOAD § §', 'SHUTDOWN §', 'INFO §', 'REPLICAOF § x§'],
    ),
    ...onSentinels(
      'SENTINEL § §',
      'SENTINEL SET mymaster § §',
      'SENTINEL SET mymaster quorum x§',
      'SET key §',
    ),
  ],
  passwords: [
    ...onMaster('ACL SETUSER app on >§ ~* +@all', 'ACL LIST', 'ACL GETUSER app', 'AUTH app §', 'ACL LOG'),
    ...onMaster('CONFIG SET masterauth § proc-title-template §', 'CONFIG SET requirepass §', 'CONFIG GET *'),
    ...onSentinels(
      'SENTINEL SET mymaster auth-pass §',
      'SENTINEL CONFIG SET sentinel-pass §',
      'SENTINEL CONFIG GET *',
    ),
  ],
  'a renamed command': onSentinels(
    'SENTINEL SET mymaster rename-command SLAVEOF §',
    'SENTINEL FAILOVER mymaster',
  ),
};

function scenarioOf(commands) {
  const timeline = commands.map((command, index) => ({ at: `${1000 + 100 * index}ms`, command }));
  const cli = { at: '0s', 'redis-cli': ['redis-1', '-a', '§', 'SET', 'key', '§'] };
  const deployment = resolve('examples/basic');
  return JSON.stringify({
    deployment,
    duration: '20s',
    timeline: [cli, ...timeline],
    expect: [{ downtime: { atMost: '1s' } }],
  });
}

/** A run result also stores its timeline, in order to replay it. */
async function outputsOf(target, cwd) {
  const outputs = [];
  for (const args of [
    ['run', '--verbose'],
    ['run', '--trace', 'messages'],
    ['explain', '--verbose'],
    ['explain', '--json'],
    ['run', '--json'],
  ]) {
    const { status, out, err } = await runCli([args[0], target, ...args.slice(1)], { cwd });
    expect(status, err).toBeLessThan(2);
    outputs.push(args[1] === '--json' ? JSON.stringify({ ...JSON.parse(out), played: null }) : out, err);
  }
  return outputs.join('\n');
}

/** What the lab shows of each message. */
function messagesOf(path) {
  const simulation = new Simulation(prepare(path), 1);
  const { log } = logMessages(simulation);
  simulation.runTo();
  return [...log.exchanges].flatMap((exchange) => messageFields(exchange, simulation)).join('\n');
}

/** Every report takes what scripts have done from the events and assumptions of the run result. */
const resultOf = (path, action) =>
  JSON.stringify(finishedRun(prepare(path).scenario.deployment, [[1, action]]).document());

/** The server's container runs `script` only when it starts again. */
const atRestart = (script) =>
  `touch /tmp/redis.conf; if [ -f /data/started ]; then ${script}; fi; touch /data/started; exec redis-server /tmp/redis.conf`;

const SCRIPTS = [
  'echo §; echo § >&2; exit 1',
  '§ §',
  'grep --§ § /tmp/redis.conf > /tmp/redis.conf; find / -§; set -o §',
  'echo "§ §" > /tmp/redis.conf',
  'echo "maxmemory-policy §" > /tmp/redis.conf',
  'echo "requirepass § §" > /tmp/redis.conf',
  'echo "user app on §" > /tmp/redis.conf',
  'redis-cli -h r2 -a § § §; redis-cli -h r2 ECHO §',
];

describe.each(MARKER_SHAPES)('with a %s as the secret', (shape) => {
  test.each(Object.keys(TIMELINES))('a timeline with %s shows none', async (name) => {
    const cwd = writeFiles({ 'a.yaml': planted(scenarioOf(TIMELINES[name]), shape) });
    const outputs = await outputsOf('a.yaml', cwd);
    expect(outputs).toContain('SET key …');
    expect(markersIn(outputs + messagesOf(resolve(cwd, 'a.yaml')))).toEqual([]);
  });

  test.each(SCRIPTS)('a restart with the script %s shows none', (script) => {
    const command = ['sh', '-c', planted(atRestart(script), shape)];
    const project = composeProject({ r1: { image: 'redis:7.0', command } });
    expect(markersIn(resultOf(project, { do: 'kill', target: ['r1'], forUs: 1e6 }))).toEqual([]);
  });

  test('failing probes and hooks show none', () => {
    const exec = (script) => ({ exec: { command: ['sh', '-c', planted(script, shape)] } });
    const redis = {
      livenessProbe: { ...exec('echo §; redis-cli -a § ECHO §; [ ! -f /data/stopped ]'), periodSeconds: 1 },
      readinessProbe: exec('§ §'),
      lifecycle: { preStop: exec('touch /data/stopped; echo § >&2; exit 3') },
    };
    expect(markersIn(resultOf(manifests({ redis }), { do: 'delete-pod', target: ['@master'] }))).toEqual([]);
  });
});

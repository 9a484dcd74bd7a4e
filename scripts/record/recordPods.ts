import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { inClusterEndpoint } from '../../src/domain/deployment/platforms/pods.ts';
import { prepare } from '../../src/load/prepare.ts';
import { masterGroupsOf } from '../../src/simulation/run/masterGroups.ts';
import { DNS_CACHES_S, POD_FAULTS, type RunPlan } from './kubernetes/plan.ts';
import { summarize } from './kubernetes/summarize.ts';
import { buildPrograms, recordInSandbox, storeRun } from './sandbox/sandbox.ts';

const USAGE = `Usage: tsx scripts/record/recordPods.ts --cluster WORK --out FOLDER [--parallel N] [NAME=]FILE:FAULT[:DNS_CACHE]...
FAULT is one of ${POD_FAULTS.join(', ')}, and DNS_CACHE one of ${DNS_CACHES_S.join(', ')} seconds.`;

function refuse(): never {
  process.stderr.write(`${USAGE}\n`);
  process.exit(2);
}

const { values, positionals } = parseArgs({
  options: {
    cluster: { type: 'string' },
    out: { type: 'string' },
    parallel: { type: 'string', default: '4' },
  },
  allowPositionals: true,
});
const { cluster = refuse(), out = refuse() } = values;

interface Job {
  readonly name: string;
  readonly file: string;
  readonly plan: RunPlan;
}

function jobOf(argument: string, index: number): Job {
  const [, given, file = '', faultName, cache = '0'] =
    /^(?:([a-z\d-]+)=)?(.+?):(\w+)(?::(\d+))?$/.exec(argument) ?? [];
  const fault = POD_FAULTS.find((each) => each === faultName) ?? refuse();
  if (!DNS_CACHES_S.includes(Number(cache))) refuse();
  const name = given ?? basename(file, '.yaml');
  const { deployment } = prepare(file).scenario;
  const group = masterGroupsOf(deployment)[0]!;
  const hosts = deployment.sentinels.map((node) => inClusterEndpoint(deployment, node)!.host);
  const plan = {
    namespace: `${name}-${fault}-${Date.now().toString(36)}-${index}`,
    manifests: readFileSync(file, 'utf8'),
    fault,
    dnsCacheS: Number(cache),
    masterName: group.name,
    servers: group.servers,
    sentinels: [...new Set(hosts.map((host) => host.replace(/\.[^.]+\.svc\..*/, '')))],
    password: deployment.redis[0]!.config.requirepass ?? '',
  };
  return { name, file, plan };
}

async function record(job: Job): Promise<void> {
  const { namespace } = job.plan;
  const raw = await recordInSandbox(cluster, job.plan);
  if (raw === '') process.exitCode = 1;
  else {
    writeFileSync(join(cluster, 'runs', `${namespace}.json`), raw);
    storeRun(join(out, `${job.name}.json`), job.file, summarize(JSON.parse(raw)));
  }
  process.stderr.write(`${namespace} ${raw === '' ? 'has failed' : 'is recorded'}\n`);
}

const jobs = positionals.map(jobOf);
if (jobs.length === 0 || !(Number(values.parallel) >= 1)) refuse();
for (const folder of [out, join(cluster, 'runs')]) mkdirSync(folder, { recursive: true });
buildPrograms(cluster, 'kubernetes');

// A drain cordons the only node, so the drains follow each other.
const drains = jobs.filter(({ plan }) => plan.fault === 'drain');
const others = jobs.filter((job) => !drains.includes(job));
const lanes = Array.from({ length: Number(values.parallel) }, async (_, lane) => {
  for (const queue of lane === 0 ? [drains, others] : [others])
    for (let job = queue.shift(); job !== undefined; job = queue.shift()) await record(job);
});
await Promise.all(lanes);

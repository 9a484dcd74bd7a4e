/** Records faults on the Docker engines of `record/sandbox/up.sh` (docs/contributing/recording.md). */
import { cpSync, mkdirSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { prepareProject, rolesOf } from '../../test/conformance/docker/dockerRecordings.ts';
import { DOCKER_FAULTS, isDockerFault, type RunPlan } from './docker/plan.ts';
import { buildPrograms, recordInSandbox, storeRun } from './sandbox/sandbox.ts';

function refuse(): never {
  process.stderr.write(`Usage: tsx scripts/record/recordCompose.ts --sandbox WORK --out FOLDER PROJECT:FAULT[:silent]...
FAULT is one of ${Object.keys(DOCKER_FAULTS).join(', ')}.\n`);
  process.exit(2);
}

const { values, positionals } = parseArgs({
  options: { sandbox: { type: 'string' }, out: { type: 'string' } },
  allowPositionals: true,
});
const { sandbox = refuse(), out = refuse() } = values;

/** Each run gets a copy of the project, because the containers write to it. */
function jobOf(argument: string, index: number): { project: string; plan: RunPlan } {
  const [project = '', fault = '', dns = 'nxdomain'] = argument.split(':');
  if (!isDockerFault(fault) || (dns !== 'nxdomain' && dns !== 'silent')) refuse();
  const roles = rolesOf(prepareProject(project));
  const copy = join('runs', `${fault}-${Date.now().toString(36)}-${index}`, basename(project));
  cpSync(project, join(sandbox, copy), { recursive: true });
  return { project, plan: { ...roles, folder: join('/cluster', copy), fault, dns } };
}

const jobs = positionals.map(jobOf);
const engines = readdirSync(join(sandbox, 'logs')).flatMap((file) => /^engine-\d+/.exec(file)?.[0] ?? []);
if (jobs.length === 0 || engines.length === 0) refuse();
mkdirSync(out, { recursive: true });
buildPrograms(sandbox, 'docker');

async function recordOn(engine: string): Promise<void> {
  const wrapper = ['nsenter', `--net=/run/netns/${engine}`, 'env', `DOCKER_HOST=unix:///run/${engine}.sock`];
  for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) {
    const raw = await recordInSandbox(sandbox, job.plan, wrapper);
    if (raw === '') process.exitCode = 1;
    else storeRun(join(out, `${basename(job.project)}.json`), job.project, JSON.parse(raw));
    process.stderr.write(`${job.plan.folder} ${raw || 'has failed'}\n`);
  }
}

await Promise.all(engines.map(recordOn));

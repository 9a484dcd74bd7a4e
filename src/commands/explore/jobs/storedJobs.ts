/** The form in which jobs leave this machine, and the key under which their results are stored. */

import { createHash, scryptSync } from 'node:crypto';
import { uniq } from 'es-toolkit';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { secretsOf } from '../../../domain/secrets/secretFields.ts';
import { hasUserScripts, scriptsText, withoutScripts } from '../../../domain/secrets/userScripts.ts';
import { withoutSecrets } from '../../../domain/secrets/withoutSecrets.ts';
import { deserializeCached } from '../../../experiment/pool/serializeCluster.ts';
import { memoize, memoizeText } from '../../../util/memoize.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { stringifyWithMaps } from '../../../util/text/jsonWithMaps.ts';
import { VERSION } from '../../../util/version.ts';
import type { Job } from './jobs.ts';
import type { FaultCase } from './runJob.ts';

type JobTexts = Pick<Job, 'cluster' | 'fault'>;

const storedTextsOf = memoize((scenario: Scenario) =>
  memoize((faultCase: FaultCase): JobTexts => {
    const stored = withoutSecrets({ scenario, faultCase });
    return { cluster: stringifyWithMaps(stored.scenario), fault: stringifyWithMaps(stored.faultCase) };
  }),
);

function storedTexts({ cluster, fault }: JobTexts): JobTexts {
  return storedTextsOf(deserializeCached(cluster))(deserializeCached(fault));
}

/** The job for other machines, with stand-ins for its secrets. Its key and its result stay the same. */
export const withoutPasswords = (job: Job): Job => ({ ...job, ...storedTexts(job) });

/** @throws InputError if other machines would need the user's scripts. */
export function assertRunsWithoutFiles(scenarios: readonly Scenario[]): void {
  const deployment = scenarios.map((each) => each.deployment).find(hasUserScripts);
  if (deployment === undefined) return;
  const omitted = withoutScripts(deployment).omittedScripts!;
  const problems: Problems = [];
  addError(
    problems,
    fileStart(omitted.files[0]!),
    `the workers would need ${scriptsText(omitted)}, which may hold secrets`,
    { hint: 'send the files as they are with --with-secrets, or run a part on each machine with --shard' },
  );
  throwIfErrors(problems);
}

/** The name of a variable or a file that holds a secret. */
const SECRET_NAME = /pass|pwd?\b|secret|token|auth\b|key\b/i;

/** The user's scripts, whose every edit must change the key. A key must not let anyone test a guess of a password. */
const scriptsWithoutPasswords = memoize(({ deployment }: Scenario): string => {
  if (!hasUserScripts(deployment)) return '';
  const { containerSetup, kubernetes } = deployment;
  const files = containerSetup!.volumes.flatMap((volume) => Object.entries(volume.files));
  const named = [
    ...containerSetup!.containers.flatMap(({ environment }) => Object.entries(environment)),
    ...files.map(([name, { text }]) => [name, text.trim()] as const),
  ].filter(([name, value]) => SECRET_NAME.test(name) && /^(?!(?:yes|no|true|false)$)\S+$/i.test(value));
  const passwords = uniq([...secretsOf(deployment), ...named.map(([, value]) => value)]);
  // One password may be a part of another.
  const longestFirst = passwords.toSorted((a, b) => b.length - a.length);
  return JSON.stringify([containerSetup, kubernetes], (key, value) => {
    if (typeof value !== 'string') return key === 'at' ? undefined : value;
    return longestFirst.reduce((text, each) => text.replaceAll(each, `<${passwords.indexOf(each)}>`), value);
  });
});

/** A script may hold another secret, so this is a hash for passwords. */
const slowDigestOf = memoizeText((scripts: string) => scryptSync(scripts, VERSION, 16).toString('hex'));

export function createJob(fields: Omit<Job, 'key'>, build: string): Job {
  const { seed, first, count } = fields;
  const { cluster, fault } = storedTexts(fields);
  const scripts = scriptsWithoutPasswords(deserializeCached(fields.cluster));
  const text = [VERSION, build, cluster, scripts && slowDigestOf(scripts), fault, seed, first, count].join(
    '\n',
  );
  return { key: createHash('sha256').update(text).digest('hex').slice(0, 32), ...fields };
}

/** The form in which jobs leave this machine, and the key under which their results are stored. */

import { createHash } from 'node:crypto';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { secretsOf } from '../../../domain/secrets/secretFields.ts';
import { hasUserScripts, scriptsText, withoutScripts } from '../../../domain/secrets/userScripts.ts';
import { withoutSecrets } from '../../../domain/secrets/withoutSecrets.ts';
import { isReplyWord } from '../../../domain/shown/replyWords.ts';
import { isKnownProgram } from '../../../domain/shown/shownPrograms.ts';
import { deserializeCached } from '../../../experiment/pool/serializeCluster.ts';
import { memoize } from '../../../util/memoize.ts';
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

const SHELL_WORD =
  /^(?:\d{1,5}|.{1,2}|then|else|elif|for|while|until|done|case|esac|exit|return|break|continue|export)$/;

const isKnownWord = (word: string): boolean =>
  SHELL_WORD.test(word) || isReplyWord(word) || isKnownProgram(word);

/**
 * Shows an edit of the scripts, without letting anyone test a guess of a password in them: a word that we do not know
 * counts only by the places in which it is repeated.
 */
const scriptShapeOf = memoize(({ deployment }: Scenario): string => {
  const { containerSetup, kubernetes } = deployment;
  if (!hasUserScripts(deployment)) return '';
  const passwords = secretsOf(deployment);
  const others = new Map<string, number>();
  const shapeOf = (word: string): string => {
    if (!passwords.includes(word) && isKnownWord(word)) return word;
    if (!others.has(word)) others.set(word, others.size);
    return `<${others.get(word)}>`;
  };
  return JSON.stringify([containerSetup, kubernetes], (key, value) => {
    // The numbers of a parsed manifest, and the keys, stay.
    if (typeof value === 'string') return value.replace(/[\p{L}\d]+/gu, shapeOf);
    return key === 'at' ? undefined : value;
  });
});

export function createJob(fields: Omit<Job, 'key'>, build: string): Job {
  const { seed, first, count } = fields;
  const { cluster, fault } = storedTexts(fields);
  const scripts = scriptShapeOf(deserializeCached(fields.cluster));
  const text = [VERSION, build, cluster, scripts, fault, seed, first, count].join('\n');
  return { key: createHash('sha256').update(text).digest('hex').slice(0, 32), ...fields };
}

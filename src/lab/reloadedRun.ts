/** Gives a stored run its scripts back, from the files that it refers to. */

import { dirname } from 'node:path';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { replaceSecrets, secretsOf } from '../domain/secrets/secretFields.ts';
import { omittedArgs, withGivenValues } from '../domain/secrets/storedOptions.ts';
import { loadSource } from '../load/referencedDeployment.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { targetFrom } from '../util/parsing/examples.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { isStream } from '../util/parsing/streamPaths.ts';

function reload({ source }: Deployment, folder: string, given: LoadOptions): Deployment | null {
  if (source === undefined || isStream(source.path)) return null;
  const reading = withGivenValues(source.reading, given);
  if (omittedArgs(reading).length > 0) return null;
  return unlessInputError(() => {
    const path = targetFrom(folder, source.path);
    if (pathKind(path) === 'missing') return null;
    return loadSource(path, {
      ...reading,
      file: (reading.file ?? []).map((file) => targetFrom(folder, file)),
    });
  });
}

/**
 * Null if the files are neither in the working folder nor beside the result `file`. Only a replay shows whether they
 * are unchanged, because a digest of them would let anyone test a guess of their passwords.
 */
export function reloadedRun(stored: PreparedRun, file: string, given: LoadOptions): PreparedRun | null {
  const { deployment, next } = stored.scenario;
  if (next !== undefined) return null;
  const loaded = reload(deployment, '.', given) ?? reload(deployment, dirname(file), given);
  if (loaded === null) return null;
  const [standIns, secrets] = [deployment, loaded].map(({ redis, sentinels, proxies }) =>
    secretsOf([redis, sentinels, proxies]),
  ) as [string[], string[]];
  if (standIns.length !== secrets.length) return null;
  const run = replaceSecrets(stored, new Map(standIns.map((standIn, index) => [standIn, secrets[index]!])));
  const { conditions } = run.scenario.deployment;
  return {
    ...run,
    scenario: { ...run.scenario, deployment: { ...loaded, ...(conditions && { conditions }) } },
  };
}

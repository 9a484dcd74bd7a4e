/** The load options that apply to manifests. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { addError, fileStart, type Problems } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { findManifests, type ManifestFile } from './manifestFiles.ts';

const KEYS = ['namespace', 'workload'] as const;

/** `namespace` is that of objects without one, as with `kubectl -n`. `workload` chooses an installation. */
export type ManifestSettings = { readonly [Key in (typeof KEYS)[number]]?: string };

export function readSettings(
  { set = [], hosts = new Map() }: LoadOptions,
  problems: Problems,
): ManifestSettings {
  if (hosts.size > 0)
    addError(problems, fileStart('--hosts'), '--hosts does not apply to manifests', {
      hint: 'remove --hosts',
    });
  for (const { key } of set) {
    if (KEYS.some((known) => known === key)) continue;
    addError(problems, fileStart('--set'), `unknown setting ${shownValue(key, KEYS)} for manifests`, {
      found: key,
      keywords: KEYS,
      expected: KEYS.join(', '),
      hint: typoSuggestion(key, KEYS),
    });
  }
  return Object.fromEntries(set.map(({ key, value }) => [key, value]));
}

/** The manifests of the files and folders given with `--file`. */
export function moreManifests({ file = [] }: LoadOptions, problems: Problems): readonly ManifestFile[] {
  return file.flatMap((path) => {
    const found = findManifests(path);
    if (found.length === 0) {
      const text =
        pathKind(path) === 'missing'
          ? 'cannot read the file: No such file or directory'
          : 'this has no Kubernetes manifest';
      addError(problems, fileStart(path), text, { expected: 'a manifest, or a folder of them' });
    }
    return found;
  });
}

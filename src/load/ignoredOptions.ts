/** Finds the load options that do not apply to a kind of target. */
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { isAllowSetting } from '../lint/readAllowed.ts';
import { reportIgnoredFlags } from '../util/parsing/ignoredFlags.ts';
import type { Problems } from '../util/parsing/problems.ts';

/** The flags that each kind of target reads, besides `--set allow=`. A Compose project reads or refuses all. */
const TARGETS = {
  manifests: { reads: ['--file', '--set', '--change', '--fault'], hint: '' },
  'Helm values': {
    reads: ['--file', '--change', '--fault'],
    hint: 'put values in another file, and add it with -f',
  },
  'config files': { reads: ['--hosts', '--change', '--fault'], hint: '' },
  'an Ansible project': {
    reads: ['--file', '--set', '--hosts', '--change', '--fault'],
    hint: '',
  },
  'a single config file': { reads: ['--change'], hint: 'pass the folder with all files' },
  'a scenario': { reads: ['--change', '--fault'], hint: 'edit deployment or topology in the scenario' },
  'a run result': { reads: [], hint: 'pass its scenario or deployment' },
} as const;

export function formatOf({ renderedBy, kubernetes, chart }: DeploymentDraft): keyof typeof TARGETS {
  if (renderedBy === 'Ansible') return 'an Ansible project';
  if (kubernetes === undefined) return 'config files';
  return chart === undefined ? 'manifests' : 'Helm values';
}

export function reportIgnoredOptions(
  options: LoadOptions,
  target: keyof typeof TARGETS,
  path: string,
): Problems {
  const { reads, hint } = TARGETS[target];
  const set = (options.set ?? []).filter((each) => reads.length === 0 || !isAllowSetting(each));
  const given = new Set(loadOptionsToArgs({ ...options, set }).filter((_, index) => index % 2 === 0));
  for (const flag of reads) given.delete(flag);
  return reportIgnoredFlags([...given], `on ${target}`, hint, path);
}

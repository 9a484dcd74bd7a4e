import {
  addError,
  addWarning,
  fileStart,
  type Problems,
  throwIfErrors,
} from '../../util/parsing/problems.ts';
import { rangeHint } from '../../util/parsing/rangeHint.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { planOfUsed } from '../clients/libraryChoice.ts';
import { withoutScope } from '../deployment/changeScope.ts';
import type { ChangeResult } from '../deployment/changes/changeResult.ts';
import { applyChange, inOrderOfApplication, isChangeableIn } from '../deployment/changes/changes.ts';
import { nodeCountsText } from '../deployment/changes/nodeCounts.ts';
import { hasMixedPods, MIXED_PODS_TEXT } from '../deployment/changes/podChanges.ts';
import { placeOfChange } from '../deployment/changes/shownChange.ts';
import { isShownSettingName, reportUnknownSetting } from '../deployment/changes/unknownSetting.ts';
import { unmetChanges } from '../deployment/changes/unmetChanges.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { Change, LoadOptions } from '../deployment/loadOptions.ts';
import { keywordsOfSetting } from '../shown/shownSetting.ts';
import { readCondition } from './conditionSettings.ts';
import { inConfigUnits } from './configUnits.ts';
import { rateWarningsOf } from './unitWarnings.ts';
import { overriddenWorkload } from './workloadSettings.ts';

/** Undefined if the name is unknown. */
function applySetting(deployment: Deployment, change: Change, isStored: boolean): ChangeResult | undefined {
  if (isChangeableIn(deployment, change.name))
    return applyChange(deployment, { ...change, value: inConfigUnits(change) });
  const { conditions, libraries: used = [] } = deployment;
  const read = readCondition(
    change,
    () => conditions?.library ?? (used[0] && planOfUsed(used[0])),
    isStored ? 'file' : { used },
  );
  if (read === undefined || 'refusal' in read) return read;
  return { deployment: { ...deployment, conditions: overriddenWorkload(conditions, read.conditions) } };
}

/** Records the name of a change, if that has altered the config of a node. */
function withOrigin(before: Deployment, after: Deployment, name: string): Deployment {
  const configsOf = ({ redis, sentinels }: Deployment): string =>
    JSON.stringify([...redis, ...sentinels].map(({ config }) => config));
  if (configsOf(before) === configsOf(after)) return after;
  return { ...after, changedSettings: [...(after.changedSettings ?? []), name] };
}

/** A saved scenario that refers to the files repeats these changes. */
export function withChangesInSource(deployment: Deployment, changes: readonly Change[]): Deployment {
  const { source } = deployment;
  if (source === undefined || changes.length === 0) return deployment;
  const change = [...(source.reading.change ?? []), ...changes];
  return { ...deployment, source: { ...source, reading: { ...source.reading, change } } };
}

/** Says that a change of one number of nodes has also changed the other. */
export function mixedPodWarningsOf(deployment: Deployment, scaled: readonly Change[]): Problems {
  const problems: Problems = [];
  if (scaled.length === 0 || !hasMixedPods(deployment)) return problems;
  const message = `${MIXED_PODS_TEXT}, so both counts change together, to ${nodeCountsText(deployment)}`;
  addWarning(problems, placeOfChange(scaled.at(-1)!), message);
  return problems;
}

/** Applies the `--change` options to a deployment. Its reader has already made those in `scaled`. */
export function applyChanges(
  deployment: Deployment,
  { change: changes = [], isStored }: LoadOptions,
  scaled: readonly Change[] = [],
): Deployment {
  const problems = rateWarningsOf(changes);
  const result = inOrderOfApplication(changes).reduce(
    (current, requested) => {
      if (scaled.includes(requested)) return current;
      const { name, value } = requested;
      const next = applySetting(current, requested, isStored === true);
      if (next === undefined) {
        const ordinal = `(number ${changes.indexOf(requested) + 1})`;
        const shown = isShownSettingName(name) ? `${name}=${OMITTED}` : ordinal;
        reportUnknownSetting(problems, fileStart(`--change ${shown}`), name, current);
        return current;
      }
      if ('deployment' in next)
        return isStored ? next.deployment : withOrigin(current, next.deployment, name);
      addError(problems, fileStart(`--change ${name}=${OMITTED}`), next.refusal.message, {
        found: value,
        keywords: keywordsOfSetting(withoutScope(name)),
        expected: next.refusal.expected,
        hint: rangeHint(value),
      });
      return current;
    },
    withChangesInSource(deployment, changes),
  );
  throwIfErrors(problems);
  for (const { change, message } of changes.length === 0 ? [] : unmetChanges(result, changes))
    addWarning(problems, placeOfChange(change), message);
  problems.push(...mixedPodWarningsOf(result, scaled));
  return problems.length === 0 ? result : { ...result, notes: [...problems, ...result.notes] };
}

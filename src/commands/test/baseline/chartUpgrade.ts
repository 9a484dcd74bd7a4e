/** A change of a chart reaches its cluster as an upgrade, which Helm may render differently from an install. */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { prepareDespiteFailedStarts } from '../../../verdict/check/failedStarts.ts';
import { filesOf } from '../../../verdict/filesOf.ts';
import type { TestRequest } from '../arguments.ts';
import { type Baseline, type LoadedTarget, withoutThresholds } from './loadBaseline.ts';
import {
  differsOnlyAsUpgrade,
  drawsPassword,
  failsAsUpgrade,
  isKeptByHelm,
  objectsOnlyInInstall,
} from './rollout/changes/renderedChanges.ts';

type UpgradeSides = [TestRequest, LoadedTarget, Baseline];

const UPGRADE = { key: 'upgrade', value: 'true' };

function asUpgrade({ path, reading = {} }: PreparedRun): PreparedRun | null {
  const set = [...(reading.set ?? []), UPGRADE];
  const loaded = unlessInputError(() => prepareDespiteFailedStarts(path, { ...reading, set }));
  // An upgrade may rely on what the install has set up.
  return loaded?.omitsFailedNodes ? null : loaded;
}

/** The upgrades are simulated if they have an edit that the installs lack. The other rendering is only compared. */
export function withUpgrades(request: TestRequest, target: LoadedTarget, baseline: Baseline): UpgradeSides {
  const [before, after] = [baseline.old, target.base].map((each) => filesOf(each)?.draft.release);
  const isGiven = request.set?.some(({ key }) => key === UPGRADE.key);
  if (!before || !after || isGiven || !differsOnlyAsUpgrade([before, after]))
    return [request, target, baseline];
  // A simulation would guess the contents of a missing Secret.
  if ([before, after].flatMap(objectsOnlyInInstall).length > 0) return [request, target, baseline];
  const [old, base] = [asUpgrade(baseline.old), asUpgrade(target.base)];
  if (old === null || base === null) return [request, target, baseline];
  return [
    { ...request, set: [...(request.set ?? []), UPGRADE] },
    { ...target, base },
    { ...baseline, old: withoutThresholds(old) },
  ];
}

/** Sentences. They also hold if nothing has changed. */
export function upgradeNotesOf(base: PreparedRun): string[] {
  const draft = filesOf(base)?.draft;
  if (draft?.release === undefined) return [];
  const notes = objectsOnlyInInstall(draft.release)
    .filter((each) => !isKeptByHelm(each))
    .map(({ kind, name }) => `An upgrade deletes the ${kind} ${name}.`);
  if (draft.release.isUpgrade) notes.push('Both revisions were rendered as upgrades.');
  if (failsAsUpgrade(draft.release))
    notes.push('The installs were compared, because helm fails to render an upgrade without a cluster.');
  if (drawsPassword(draft)) notes.push('Each upgrade may draw a new password.');
  return notes;
}

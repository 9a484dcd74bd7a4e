/** The differences between two versions that no run shows, and that are not known to be irrelevant. */

import { uniqBy } from 'es-toolkit';
import { uncheckedDirectivesOf } from '../../../../domain/deployment/config/uncheckedDirectives.ts';
import { isScriptItem, SCRIPT_ITEM } from '../../../../domain/deployment/coverage.ts';
import type { RenderedTask } from '../../../../domain/deployment/deploymentDraft.ts';
import { platformOf } from '../../../../domain/scenario/operations.ts';
import type { RolloutObstacle } from '../../../../domain/scenario/rolloutObstacle.ts';
import { loadNotesOf } from '../../../../domain/verdict/notChecked.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { filesOf } from '../../../../verdict/filesOf.ts';
import { type ChangedLines, lineAt } from '../changedLines.ts';
import { installerChanges, valueChanges } from './changes/chartChanges.ts';
import { clusterStateChanges } from './changes/clusterStateChanges.ts';
import { changeOf, REASONS, type RolloutComparison, type UncheckedChange } from './changes/comparison.ts';
import { composeChanges } from './changes/composeChanges.ts';
import { hostFileChanges } from './changes/fileChanges.ts';
import { imageChanges } from './changes/imageChanges.ts';
import { budgetChanges, manifestChanges } from './changes/manifestChanges.ts';
import { nodeChanges, OPAQUE_FILE_DIRECTIVE } from './changes/nodeChanges.ts';
import { renderedChanges } from './changes/renderedChanges.ts';
import type { Version } from './versions.ts';

/** Names those of the changed lines that can cause the obstacle, or else all. */
export function locateObstacle(
  { text, lines }: RolloutObstacle,
  changedLines: readonly ChangedLines[],
): UncheckedChange {
  const all = changedLines.flatMap(({ at }) => at);
  const matching = all.filter((at) => lines?.test(lineAt(at)));
  return { text, at: matching.length > 0 ? matching : all };
}

export interface ChangeFacts {
  /** Pairs each file of the target with that of the baseline. */
  readonly files?: readonly (readonly [string, string])[];
  /** Whether a node goes on with the former value of a setting. */
  readonly isUnapplied?: (node: string, setting: string) => boolean;
  /** Whether a run met a part of a script that it could not simulate. */
  readonly assumesScripts?: boolean;
}

function comparisonOf(
  baseline: Version,
  target: Version,
  { assumesScripts }: ChangeFacts,
): RolloutComparison | null {
  const [old, next] = [baseline, target].map((version) => {
    const context = filesOf(version);
    return context && { ...context, deployment: version.scenario.deployment };
  });
  if (!old || !next) return null;
  // What the baseline allows was judged with its former value.
  const notes = [
    ...old.deployment.notes,
    ...uncheckedDirectivesOf(old.deployment),
    ...loadNotesOf(next.deployment),
  ];
  const opaqueFiles = [...next.draft.redis, ...next.draft.sentinels]
    .flatMap(({ places }) => [...places.values()])
    .flatMap(({ words }) => {
      const texts = words.map(({ text }) => text);
      const [name = '', file] = /^sentinel$/i.test(texts[0]!) ? [texts[1], texts[3]] : texts;
      return file && OPAQUE_FILE_DIRECTIVE.test(name.toLowerCase()) ? file : [];
    });
  const items = [
    ...notes.flatMap(({ notChecked }) => notChecked ?? []),
    ...(assumesScripts ? [SCRIPT_ITEM] : []),
  ];
  const uncheckedItems = new Set(items.map((item) => (isScriptItem(item) ? SCRIPT_ITEM : item)));
  return { old, next, opaqueFiles, uncheckedItems };
}

function unknownPasswordChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  return [...(next.draft.unknownPasswords ?? [])]
    .filter(([source]) => !old.draft.unknownPasswords?.has(source))
    .map(([, at]) => ({ text: 'the vault or other source of a password changes', at: [at] }));
}

/** A host that only one version has is compared as its nodes. */
function taskChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  const [olds = [], nexts = []] = [old, next].map(({ draft }) => draft.renderedTasks);
  const lacking = (tasks: readonly RenderedTask[], others: readonly RenderedTask[]): RenderedTask[] =>
    tasks.filter(({ host, effectDigest }) => {
      const ofHost = others.filter((other) => other.host === host);
      return (
        (ofHost.length > 0 || host === '') && ofHost.every((other) => other.effectDigest !== effectDigest)
      );
    });
  const added = lacking(nexts, olds);
  const removed = lacking(olds, nexts).filter(({ subject }) =>
    added.every((each) => each.subject !== subject),
  );
  return [...added, ...removed].flatMap(({ subject, at }) => changeOf(subject, REASONS.unknown, at));
}

export function uncheckedChangesOf(old: Version, next: Version, facts: ChangeFacts): UncheckedChange[] {
  const comparison = comparisonOf(old, next, facts);
  if (comparison === null) return [{ text: 'the files of a version cannot be compared', at: [] }];
  const ofPlatform = {
    hosts: () => [
      ...hostFileChanges(comparison),
      ...unknownPasswordChanges(comparison),
      ...taskChanges(comparison),
    ],
    containers: () => composeChanges(comparison),
    pods: () => [
      ...manifestChanges(comparison),
      ...renderedChanges(comparison),
      ...clusterStateChanges(comparison),
      ...budgetChanges(comparison),
      ...valueChanges(comparison),
      ...installerChanges(facts.files ?? []),
    ],
  }[platformOf(next.scenario.deployment)]();
  const all = [
    ...ofPlatform,
    ...imageChanges(comparison),
    ...nodeChanges(comparison, facts.isUnapplied ?? (() => false)),
  ];
  return [...groupBy(all, ({ text }) => text).values()].map((alike) => ({
    ...alike[0]!,
    at: uniqBy(
      alike.flatMap(({ at }) => at),
      ({ file, line }) => `${file} ${line}`,
    ),
  }));
}

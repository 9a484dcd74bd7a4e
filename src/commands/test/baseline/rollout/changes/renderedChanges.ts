/** The changes of a chart that the simulated renderings do not show. */

import type { ChartRelease } from '../../../../../domain/deployment/chartRelease.ts';
import type { DeploymentDraft } from '../../../../../domain/deployment/deploymentDraft.ts';
import {
  DRAWN_PASSWORD,
  mayMatter,
  OTHER_RELEASE,
  unknownApisOf,
} from '../../../../../input/helm/charts/chartAssumptions.ts';
import { renderVariant } from '../../../../../input/helm/charts/renderChart.ts';
import { labelsAt } from '../../../../../input/kubernetes/fields.ts';
import { type KubernetesObject, parseManifests } from '../../../../../input/kubernetes/objects.ts';
import { memoize } from '../../../../../util/memoize.ts';
import { unlessInputError } from '../../../../../util/parsing/diagnostic.ts';
import { fileStart } from '../../../../../util/parsing/problems.ts';
import type { RolloutComparison, UncheckedChange } from './comparison.ts';
import { treeEditsOf } from './treeEdits.ts';

export type Releases = readonly [old: ChartRelease, next: ChartRelease];

/** Null if the variant does not render. */
type Objects = readonly KubernetesObject[] | null;

function parseVariant(release: ChartRelease, change: Partial<ChartRelease>): Objects {
  const manifests = unlessInputError(() => renderVariant(release, change));
  if (manifests === null) return null;
  return parseManifests(manifests, release.namespace, []).objects.filter(({ kind }) => mayMatter(kind));
}

const parsedVariantsOf = memoize((_: ChartRelease) => new Map<string, Objects>());

function objectsOf(release: ChartRelease, change: Partial<ChartRelease>): Objects {
  const parsed = parsedVariantsOf(release);
  const key = JSON.stringify({ ...release, ...change });
  if (!parsed.has(key)) parsed.set(key, parseVariant(release, change));
  return parsed.get(key)!;
}

/** By a key that is the same for an edit in all variants. Null if a revision does not render. */
function editsIn(releases: Releases, change: Partial<ChartRelease>): Map<string, UncheckedChange> | null {
  const [olds, nexts] = releases.map((release) => objectsOf(release, change));
  if (!olds || !nexts) return null;
  const variable = new RegExp(
    `\\b[\\da-f]{64}\\b|${releases[1].name.replace(/\W/g, '.')}|${OTHER_RELEASE}|-`,
    'g',
  );
  const edits = new Map<string, UncheckedChange>();
  for (const { kind, name, at } of [...nexts, ...olds]) {
    const [old, next] = [olds, nexts].map((all) =>
      all.find((each) => each.kind === kind && each.name === name),
    );
    const add = (parts: readonly string[], text: string, place = at): unknown =>
      edits.set([kind, name, ...parts].join('\n').replace(variable, ''), { text, at: [place] });
    if (!old || !next) {
      add([old ? 'removed' : 'new'], `the ${kind} ${name} is ${old ? 'removed' : 'new'}`);
      continue;
    }
    for (const { path, before = '', after = '', at: place } of treeEditsOf(old.root, next.root)) {
      const isBase64 = kind === 'Secret' && path.startsWith('data.');
      const linesOf = (text: string): string[] =>
        Buffer.from(text, isBase64 ? 'base64' : 'utf8')
          .toString()
          .split('\n');
      const [removed, added] = [linesOf(before), linesOf(after)];
      const lines = [...removed, ...added].filter((line) => removed.includes(line) !== added.includes(line));
      if (!path.includes('checksum')) add([path, ...lines], `${path} of the ${kind} ${name} changes`, place);
    }
  }
  return edits;
}

function editsOnlyIn(releases: Releases, change: Partial<ChartRelease>): UncheckedChange[] {
  const edits = editsIn(releases, change);
  if (edits === null) {
    const failsNewly = objectsOf(releases[0], change) !== null;
    return failsNewly ? [{ text: 'helm template now fails', at: [fileStart(releases[1].chart)] }] : [];
  }
  const simulated = editsIn(releases, {})!;
  return [...edits].flatMap(([key, edit]) => (simulated.has(key) ? [] : edit));
}

export const differsOnlyAsUpgrade = (releases: Releases): boolean =>
  editsOnlyIn(releases, { isUpgrade: true }).length > 0;

export const failsAsUpgrade = (release: ChartRelease): boolean =>
  objectsOf(release, { isUpgrade: true }) === null;

export function objectsOnlyInInstall(release: ChartRelease): KubernetesObject[] {
  const upgraded = objectsOf(release, { isUpgrade: true });
  if (upgraded === null) return [];
  return (objectsOf(release, { isUpgrade: false }) ?? []).filter(
    ({ kind, name }) => kind !== 'Job' && upgraded.every((each) => each.kind !== kind || each.name !== name),
  );
}

export function isKeptByHelm({ root }: KubernetesObject): boolean {
  const annotations = labelsAt(root, 'metadata', 'annotations');
  return annotations.has('helm.sh/hook') || annotations.get('helm.sh/resource-policy') === 'keep';
}

function variantChanges(releases: Releases): UncheckedChange[] {
  const { isUpgrade, isNameGiven } = releases[1];
  const apiVersions = releases.flatMap(unknownApisOf).map(({ api }) => api);
  const variants = new Map<string, Partial<ChartRelease>>();
  variants.set(isUpgrade ? 'in an install' : 'in an upgrade', { isUpgrade: !isUpgrade });
  if (!isNameGiven)
    variants.set('under another release name (give yours with --set release=NAME)', { name: OTHER_RELEASE });
  if (apiVersions.length > 0)
    variants.set('with further APIs (list yours with --set api-versions=A,B)', { apiVersions });
  return [...variants].flatMap(([where, change]) =>
    editsOnlyIn(releases, change)
      .slice(0, 1)
      .map(({ text, at }) => ({ text: `${where}, ${text}`, at })),
  );
}

export const drawsPassword = ({ problems }: DeploymentDraft): boolean =>
  problems.some(({ notChecked }) => notChecked === DRAWN_PASSWORD);

export function renderedChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  if (old.draft.release === undefined || next.draft.release === undefined) return [];
  return variantChanges([old.draft.release, next.draft.release]);
}

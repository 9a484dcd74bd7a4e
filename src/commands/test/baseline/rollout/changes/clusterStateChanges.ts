/** Without a cluster, `lookup` finds nothing and `.Release.Revision` is 1, so no rendering shows what depends on them. */

import { join, relative } from 'node:path';
import type { ChartRelease } from '../../../../../domain/deployment/chartRelease.ts';
import { LOOKUP, relevantTemplatesOf } from '../../../../../input/helm/charts/chartAssumptions.ts';
import { linesMatching } from '../../../../../input/helm/charts/chartTemplates.ts';
import { renderingOf } from '../../../../../input/helm/charts/renderChart.ts';
import { mergeValues } from '../../../../../input/helm/valuesFiles.ts';
import { field } from '../../../../../input/kubernetes/fields.ts';
import { pathKind } from '../../../../../util/parsing/readFiles.ts';
import { toPlain } from '../../../../../util/parsing/yamlTree.ts';
import type { Comparison, UncheckedChange } from './comparison.ts';
import { drawsPassword } from './renderedChanges.ts';

/** A revision that is only printed, as in an annotation, decides nothing. */
const TESTS_REVISION =
  /(?:\b(?:eq|ne|[gl][et])\b|:=).*\.Release\.Revision|\.Release\.Revision.*\b(?:eq|ne|[gl][et])\b/;
const CONDITION = /\{\{-?\s*(?:if|else|end|with)\b|\bternary\b/;
const MAY_USE_STATE = new RegExp(`${CONDITION.source}|\\blookup\\b|\\$\\w|\\.data\\b|\\.Revision\\b`);
const VALUE = /\.Values\.(\w+(?:\.\w+)*)/g;
const DEPENDENCY = /(?<=(?:^|[\\/])charts[\\/])[^\\/]+/g;

/** The lines of the templates that ask, with the values that decide whether and what they ask. */
function linesOf(release: ChartRelease, asks: RegExp, pattern: RegExp): ReturnType<typeof linesMatching> {
  const templates = relevantTemplatesOf(release).filter(({ text }) => asks.test(text));
  if (templates.length === 0) return [];
  const files = [join(release.chart, 'values.yaml'), ...release.valuesFiles];
  const values = mergeValues(
    files.filter((file) => pathKind(file) !== 'missing'),
    [],
  );
  return linesMatching(templates, pattern).map(({ text, at }) => {
    const parents = relative(release.chart, at.file).match(DEPENDENCY) ?? [];
    const given = [...text.matchAll(VALUE)].map(([, path]) => {
      const node = field(values, ...parents, ...path!.split('.'));
      return node && toPlain(node);
    });
    if (asks.test(text) || /\b(?:eq|ne)\b/.test(text)) return { text: text + JSON.stringify(given), at };
    return { text: CONDITION.test(text) ? text + given.map(Boolean).join() : text, at };
  });
}

export function clusterStateChanges({ old, next }: Comparison): UncheckedChange[] {
  if (old.draft.release === undefined || next.draft.release === undefined) return [];
  const releases = [old.draft.release, next.draft.release] as const;
  // An edit that no rendering shows may be in a branch that only a cluster takes.
  const pattern = renderingOf(releases[0]).text === renderingOf(releases[1]).text ? /\S/ : MAY_USE_STATE;
  const changesOf = (asks: RegExp, text: string): UncheckedChange[] => {
    const [olds = [], nexts = []] = releases.map((release) => linesOf(release, asks, pattern));
    const edited = [...nexts, ...olds].filter((line) =>
      [olds, nexts].some((all) => all.every((each) => each.text !== line.text)),
    );
    return edited.length === 0 ? [] : [{ text, at: edited.map(({ at }) => at) }];
  };
  const changes = changesOf(TESTS_REVISION, 'a template changes that depends on the revision of the release');
  // A lookup that is added or removed for the password has its own warning, in one revision.
  if (drawsPassword(old.draft) !== drawsPassword(next.draft)) return changes;
  return [...changes, ...changesOf(LOOKUP, 'a lookup changes, whose result only a cluster has')];
}

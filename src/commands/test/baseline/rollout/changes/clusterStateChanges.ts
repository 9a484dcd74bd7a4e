/**
 * Without a cluster, `lookup` finds nothing and `.Release.Revision` is 1, so no rendering shows what depends on them.
 * Around such a template, an edit is checked only if the rendering shows it.
 */

import { basename, join, relative } from 'node:path';
import { diffArrays } from 'diff';
import { uniqBy } from 'es-toolkit';
import type { ChartRelease } from '../../../../../domain/deployment/chartRelease.ts';
import { kindsIn, LOOKUP, mayMatter } from '../../../../../input/helm/charts/chartAssumptions.ts';
import {
  DEPENDENCY_VALUES,
  linesMatching,
  type TemplateLine,
  templatesOf,
  templatesUsedBy,
} from '../../../../../input/helm/charts/chartTemplates.ts';
import { renderingOf } from '../../../../../input/helm/charts/renderChart.ts';
import { mergeValues } from '../../../../../input/helm/valuesFiles.ts';
import type { Position } from '../../../../../util/parsing/diagnostic.ts';
import { pathKind } from '../../../../../util/parsing/readFiles.ts';
import type { YamlNode } from '../../../../../util/parsing/yamlTree.ts';
import type { RolloutComparison, UncheckedChange } from './comparison.ts';
import { drawsPassword, type Releases } from './renderedChanges.ts';
import { treeEditsOf } from './treeEdits.ts';

/** A revision that is only printed, as in an annotation, decides nothing. */
const TESTS_REVISION =
  /(?:\b(?:eq|ne|[gl][et])\b|:=).*\.Release\.Revision|\.Release\.Revision.*\b(?:eq|ne|[gl][et])\b/;
const NOT_RENDERED = /^_|^NOTES\.txt$/;
/** A line that does more with a value than print it. */
const DECIDES = /\b(?:if|with|range|ternary|lookup|include|template|Revision)\b|\$\w+ :?=/;
/** The keys of `.Values.auth.keep`, of `.keep` within `with`, or of `index . "keep"`. */
const KEYS = /(?<=\.)(?!Values\b)\w+(?:\.\w+)*|(?<=")[\w-]+(?=")/g;
/** A longer comparison would take seconds. */
const MAX_EDITS = 2000;

/** Those of each file that asks, itself or through an `include`, and of all that it uses. */
function linesAround(release: ChartRelease, asks: RegExp): TemplateLine[] {
  const templates = templatesOf(release);
  if (!templates.some(({ text }) => asks.test(text))) return [];
  const files = uniqBy(templates, ({ file }) => file).filter((each) => {
    if (NOT_RENDERED.test(basename(each.file))) return false;
    const used = templatesUsedBy([each], templates);
    const kinds = used.flatMap(({ text }) => kindsIn(text));
    return used.some(({ text }) => asks.test(text)) && (kinds.length === 0 || kinds.some(mayMatter));
  });
  if (files.length === 0) return [];
  const defaults = templates.filter(({ file }) => DEPENDENCY_VALUES.test(relative(release.chart, file)));
  return linesMatching([...templatesUsedBy(files, templates), ...defaults], /\S/);
}

function valuesOf({ chart, valuesFiles }: ChartRelease): YamlNode | undefined {
  const files = [join(chart, 'values.yaml'), ...valuesFiles].filter((file) => pathKind(file) !== 'missing');
  return mergeValues(files, []);
}

function hiddenEditsOf(releases: Releases, asks: RegExp): Position[] {
  const [olds = [], nexts = []] = releases.map((release) => linesAround(release, asks));
  const lines = [...nexts, ...olds];
  if (lines.length === 0) return [];
  const [before = '', after = ''] = releases.map((release) => renderingOf(release).text);
  const isShown = (text: string): boolean => before.split(text).length !== after.split(text).length;
  const edits = treeEditsOf(valuesOf(releases[0]), valuesOf(releases[1]), { comparesTypes: true });
  const values = edits.filter((edit) => {
    const uses = lines.filter(({ text }) =>
      text.match(KEYS)?.some((keys) => `.${edit.path}.`.includes(`.${keys}.`)),
    );
    if (before === after || uses.some(({ text }) => DECIDES.test(text))) return true;
    return uses.length > 0 && !isShown(edit.after ?? edit.before!);
  });
  const parts = diffArrays(olds, nexts, {
    comparator: (a, b) => a.text === b.text,
    maxEditLength: MAX_EDITS,
  });
  const edited = parts?.flatMap(({ added, removed, value }) => (added || removed ? value : [])) ?? lines;
  return [...values, ...edited.filter(({ text }) => !isShown(text))].map(({ at }) => at);
}

export function clusterStateChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  if (old.draft.release === undefined || next.draft.release === undefined) return [];
  const releases = [old.draft.release, next.draft.release] as const;
  const changesOf = (asks: RegExp, subject: string): UncheckedChange[] => {
    const at = hiddenEditsOf(releases, asks);
    return at.length === 0
      ? []
      : [{ text: `an edit may act through ${subject}, which only a cluster has`, at }];
  };
  const changes = changesOf(TESTS_REVISION, 'the revision of the release');
  // A lookup that is added or removed for the password has its own warning, in one revision.
  if (drawsPassword(old.draft) !== drawsPassword(next.draft)) return changes;
  return [...changes, ...changesOf(LOOKUP, 'the result of a lookup')];
}

/** Turns a chart into manifests that are the same each time, and that cite its templates. */

import { join } from 'node:path';
import type { ChartRelease } from '../../../domain/deployment/chartRelease.ts';
import { addNotChecked } from '../../../domain/deployment/coverage.ts';
import { fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { readText } from '../../../util/parsing/readFiles.ts';
import { createReadCache } from '../../../util/readCache.ts';
import type { ManifestFile } from '../../kubernetes/manifestFiles.ts';
import { filesOf } from './chartFiles.ts';
import { bytesOf } from './chartTemplates.ts';
import { helmTemplate, templatePathOf } from './helmTemplate.ts';
import { withFixedValues } from './randomValues.ts';
import { templateLinesOf } from './templateLines.ts';

interface RenderedChart {
  readonly text: string;
  /** What has replaced the random values. */
  readonly standIns: readonly string[];
  readonly isRandom: boolean;
  /** False if the stand-ins do not cover all that is random. */
  readonly isRepeatable: boolean;
}

const renderings = createReadCache<RenderedChart>();

/** A second rendering shows what is random. `mayBeRandom` gets the first. */
export function renderingOf(
  release: ChartRelease,
  mayBeRandom = (_: string): boolean => true,
): RenderedChart {
  return renderings(release, () => {
    // Read what Helm reads, so that the cache, `--watch` and `--baseline` see an edit.
    for (const file of [...filesOf(release.chart), ...release.valuesFiles]) bytesOf(file);
    const render = (): string => helmTemplate(release);
    const first = render();
    const second = mayBeRandom(first) ? render() : first;
    const fixed = withFixedValues(first, second);
    const isRepeatable = fixed.text === withFixedValues(second, first).text;
    return { ...fixed, isRandom: first !== second, isRepeatable };
  });
}

/** The template of a packed dependency is not on disk, so its lines are those of the rendered object. */
function manifestOf(document: string, chart: string, files: readonly string[]): ManifestFile {
  const [, source = '', text = ''] = /^(.*)\n([\s\S]*)/.exec(document) ?? [];
  const file = templatePathOf(chart, source.replaceAll('..', '').trim());
  const template = files.includes(file) ? readText(file) : null;
  if (template === null || 'error' in template) return { file, text, lineNumbers: [] };
  return { file, text, lineNumbers: templateLinesOf(template.text, text) };
}

export function renderChart(release: ChartRelease, problems: Problems): ManifestFile[] {
  const { chart } = release;
  const { text, isRepeatable } = renderingOf(release);
  if (!isRepeatable)
    addNotChecked(
      problems,
      fileStart(join(chart, 'Chart.yaml')),
      'random-values',
      'the chart renders differently each time, so a seed may not repeat its run. Set its random values in a values file',
    );
  const files = filesOf(chart);
  const [, ...documents] = text.split(/^---\n# Source: /m);
  return documents.map((document) => manifestOf(document, chart, files));
}

/** Only an upgrade that renders differently is expected to draw values where the release itself draws none. */
export function renderVariant(release: ChartRelease, change: Partial<ChartRelease>): ManifestFile[] {
  const variant = { ...release, ...change };
  const { isRandom, text } = renderingOf(release);
  renderingOf(variant, (first) => isRandom || ('isUpgrade' in change && first !== text));
  return renderChart(variant, []);
}

/** What has become worse in the targets that are compared with the first, under named faults or timelines. */
import { uniqBy } from 'es-toolkit';
import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { formatList } from '../../../util/text/format.ts';
import { CLIENT } from '../shared/dimensions.ts';
import type { FaultVariant, WorstFigure } from '../shared/faultAnswer.ts';
import { figureText } from './sentences.ts';

function isWorse(figure: WorstFigure, before: WorstFigure): boolean {
  if (figure.value === null || before.value === null || before.isLowerBound) return false;
  return figure.isLowerBound || compareFigure(before.value, figure.value, figure.unit) === 'worse';
}

function worseFigureTexts(variant: FaultVariant, before: FaultVariant): string[] {
  return variant.figures.flatMap((figure, index) => {
    const old = before.figures[index]!;
    return isWorse(figure, old)
      ? `${figure.label.toLowerCase()} ${figureText(figure)} instead of ${figureText(old)}`
      : [];
  });
}

/** Compares each variant with the first target's variant of the same settings. New failures come first. */
export function regressionSentences(
  [first = [], ...later]: readonly (readonly FaultVariant[])[],
  scope: string,
): string[] {
  const clients = new Set(first.map(({ settings }) => settings.find(({ name }) => name === CLIENT)?.value));
  // Unless the client is varied, each target can have its own.
  const keyOf = ({ settings }: FaultVariant): string =>
    JSON.stringify(settings.filter(({ name }) => name !== CLIENT || clients.size > 1));
  const found = later.flat().flatMap((variant) => {
    const before = first.find((each) => keyOf(each) === keyOf(variant));
    if (before === undefined) return [];
    const isNewFailure = variant.failure !== null && before.failure === null;
    // In a range, the values get different numbers of runs, so their worst figures do not compare.
    const texts = isNewFailure
      ? [variant.failure]
      : variant.value === null
        ? worseFigureTexts(variant, before)
        : [];
    const at = variant.value === null ? '' : ` at ${variant.name}`;
    const lead = `“${variant.configuration}” is worse than “${before.configuration}”${at} ${scope}`;
    return texts.length === 0 ? [] : { variant, isNewFailure, text: `${lead}: ${formatList(texts)}.` };
  });
  return uniqBy(found, ({ variant }) => variant.configuration)
    .sort((a, b) => Number(b.isNewFailure) - Number(a.isNewFailure))
    .map(({ text }) => text);
}

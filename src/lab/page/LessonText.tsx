/** Text with editable settings, and with the figures of the run on display. */

import type { JSX } from 'preact';
import { NO_VALUE, withFigures } from '../lessonRun.ts';
import { isParameterName, PARAMETERS, type ParameterName } from '../parameters.ts';
import { PLACEHOLDER, type RichText } from '../richText.ts';
import { lessonStep } from './lessonProgress.ts';
import { openParameterMenu } from './menus.tsx';
import { renderRichText } from './renderRichText.tsx';
import { shortenNames } from './shortNames.ts';
import { changes, labInput, shownRun, shownView, showsOriginal } from './store.ts';

/** Links of earlier releases hold a lesson's text as a string, with `**terms**` in it. */
const withBoldTerms = (text: string) =>
  text.split(/\*\*(\w[\w -]*)\*\*/).map((part, index) => (index % 2 === 0 ? part : <b key={part}>{part}</b>));

/** Renders text with a button for each `{parameter}` placeholder. */
export function LessonText({ text }: { readonly text: RichText }): JSX.Element {
  const renderPiece = (piece: string, index: number) => {
    if (index % 2 === 0) return typeof text === 'string' ? withBoldTerms(piece) : piece;
    return isParameterName(piece) ? <ParameterButton name={piece} /> : `{${piece}}`;
  };
  return <>{renderRichText(text, (plain) => quotingRun(plain).split(PLACEHOLDER).map(renderPiece))}</>;
}

function ParameterButton({ name }: { readonly name: ParameterName }): JSX.Element {
  const { label, read, text } = PARAMETERS[name];
  const value = read(shownRun.value!.scenario);
  if (value === null) return <>{NO_VALUE}</>;
  const isChanged =
    !showsOriginal.value && changes.value.some((each) => each.kind === 'value' && each.dial === name);
  return (
    <button
      type="button"
      class="dial"
      data-dial={name}
      data-changed={isChanged ? '' : undefined}
      aria-label={`${label}: ${text(value)}. Change it`}
      onClick={(event) => openParameterMenu(name, event.currentTarget)}
    >
      {text(value)}
    </button>
  );
}

function quotingRun(text: string): string {
  return shortenNames.value(
    labInput.value!.steps === undefined
      ? text
      : withFigures(text, shownView.value!.trace.document, lessonStep.value),
  );
}

/** For the label of a button, which cannot hold further buttons. */
export function withValues(text: string): string {
  return quotingRun(text).replaceAll(PLACEHOLDER, (placeholder, name: string) => {
    if (!isParameterName(name)) return placeholder;
    const value = PARAMETERS[name].read(shownRun.value!.scenario);
    return value === null ? NO_VALUE : PARAMETERS[name].text(value);
  });
}

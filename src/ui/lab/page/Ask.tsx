/** The question, with the values that can be changed in it; and what came of the changes. */
import type { JSX } from 'preact';
import { span } from '../../../util/text/numbers.ts';
import { changeWords } from '../changes.ts';
import { DIALS, type DialName, isDial } from '../dials.ts';
import type { Prediction } from '../exhibit.ts';
import { longestWait } from '../verdict.ts';
import { play } from './clock.ts';
import { openDialMenu, openKeepMenu, openList } from './menus.tsx';
import { called } from './names.ts';
import {
  changes,
  exhibit,
  guess,
  isTold,
  listed,
  listedKind,
  notice,
  original,
  prepared,
  seed,
  showsOriginal,
  trouble,
  undo,
  verdict,
} from './theatre.ts';

export function Ask(): JSX.Element {
  const shown = exhibit.value;
  const place = listed.value.findIndex(({ title }) => title === shown?.title);
  return (
    <header>
      <div class="crumb">
        {listed.value.length > 0 && (
          <button
            type="button"
            id="list"
            aria-haspopup="dialog"
            onClick={(event) => openList(event.currentTarget)}
          >
            {place < 0
              ? `${listedKind.value}s`
              : `${listedKind.value} ${place + 1} of ${listed.value.length}`}{' '}
            <span aria-hidden="true">▾</span>
          </button>
        )}
        {shown !== null && (
          <button
            type="button"
            id="keep"
            aria-haspopup="dialog"
            onClick={(event) => openKeepMenu(event.currentTarget)}
          >
            {isTold.value ? 'This run' : `Seed ${seed.value}`} <span aria-hidden="true">▾</span>
          </button>
        )}
      </div>
      <h1 tabIndex={-1}>{called.value(shown?.title ?? 'sentinelsim lab')}</h1>
      {shown !== null && (
        <p class="ask">
          <Text text={called.value(shown.ask)} />
        </p>
      )}
      {shown?.prediction != null && <Guess prediction={shown.prediction} />}
      <Outcome />
    </header>
  );
}

/** With a button for each `{value}`. */
function Text({ text }: { readonly text: string }): JSX.Element {
  const pieces = text.split(/\{([\w-]+)\}/);
  return (
    <>
      {pieces.map((piece, index) =>
        index % 2 === 0 || !isDial(piece) ? piece : <Value key={piece} name={piece} />,
      )}
    </>
  );
}

function Value({ name }: { readonly name: DialName }): JSX.Element | null {
  const { label, read, text } = DIALS[name];
  const value = read(prepared.value!.scenario);
  if (value === null) return null;
  const isChanged = changes.value.some((each) => each.kind === 'value' && each.dial === name);
  return (
    <button
      type="button"
      class="dial"
      data-dial={name}
      data-changed={isChanged ? '' : undefined}
      aria-label={`${label}: ${text(value)}. Change it`}
      onClick={(event) => openDialMenu(name, event.currentTarget)}
    >
      {text(value)}
    </button>
  );
}

/** A guess first, then the run that answers it. The answer takes the place of what had the focus, and is read out. */
function Guess({ prediction: { choices, answer } }: { readonly prediction: Prediction }): JSX.Element {
  const chosen = guess.value;
  // The answer is about the lesson's own run.
  const isAsItWas = changes.value.length === 0 && seed.value === exhibit.value!.seed;
  if (chosen !== null)
    return (
      <p class="guess" tabIndex={-1} ref={(answer) => answer?.focus()}>
        <b>
          {choices[chosen]!.isTrue
            ? 'Right.'
            : `The answer: ${choices.find(({ isTrue }) => isTrue)?.text ?? ''}.`}
        </b>{' '}
        {isAsItWas && <Text text={answer} />}
      </p>
    );
  return (
    <fieldset class="guess" aria-label="What do you expect?">
      {choices.map(({ text }, index) => (
        <button
          type="button"
          key={text}
          onClick={() => {
            guess.value = index;
            play(true);
          }}
        >
          {text}
        </button>
      ))}
    </fieldset>
  );
}

const HINT =
  'Change a marked value, or click a node: the past changes, and you see what would have happened.';

/** One sentence compares what is with what was; it is read out, its buttons are not. */
function Outcome(): JSX.Element {
  const isCompared = trouble.value === '' && verdict.value !== null;
  // What is long has the place of the picture.
  const isShort = !trouble.value.includes('\n');
  return (
    <div class="verdict">
      <span
        aria-live="polite"
        aria-atomic="true"
        class={isShort && trouble.value !== '' ? 'trouble' : undefined}
      >
        {isShort && (trouble.value || (isCompared ? <Comparison /> : <Hint />))}
      </span>
      {isCompared && (
        <>
          <button
            type="button"
            id="swap"
            onClick={() => {
              showsOriginal.value = !showsOriginal.value;
            }}
          >
            {showsOriginal.value ? 'Show the change' : 'Show the original'}
          </button>
          <button type="button" id="undo" onClick={() => void undo()}>
            Undo
          </button>
        </>
      )}
    </div>
  );
}

/** What came of it, unless that would answer the question first; and what can be done here. */
function Hint(): JSX.Element {
  const isAsked = exhibit.value?.prediction != null && guess.value === null;
  const wait = isAsked || original.value === null ? null : longestWait(original.value);
  return (
    <>
      {wait !== null && (
        <>
          <b>No write for {span(wait.ms)}</b>: it takes {span(wait.silentMs)} until a Sentinel gives up on{' '}
          {called.value(wait.master)}.{' '}
        </>
      )}
      <span class="muted wide">{notice.value || (isTold.value ? '' : HINT)}</span>
    </>
  );
}

function Comparison(): JSX.Element {
  const { now, before } = verdict.value!;
  return (
    <>
      <span class="muted wide">
        {called.value(changes.value.map((each) => changeWords(each)).join(', '))}:{' '}
      </span>
      <b>{now === '' ? 'Clients notice no difference' : now}</b>
      {now !== '' && <span class="muted"> instead of {before}</span>}
    </>
  );
}

/** What happens now, why, and what comes next; then the whole story, moment by moment. */
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { moment, roughly, span } from '../../../util/text/numbers.ts';
import type { Sentence } from '../beats.ts';
import { unwellAt } from '../sights.ts';
import { beatIndex, beats, goTo, isCalm, isPlaying, now } from './clock.ts';
import { openNext } from './menus.tsx';
import { called } from './names.ts';
import { Rule } from './Rule.tsx';
import { isTold, isUntold, listed, listedKind, showing, showsOriginal } from './theatre.ts';

const NOW_MS = 60;
const WELL =
  'Every master takes writes, every replica copies its master, and every Sentinel hears from every master.';

/** Before the first event: what is not as it should be. */
const unwell = computed(() => (showing.value === null ? [] : unwellAt(showing.value.film, now.value)));
const quiet = computed(() => (unwell.value.length === 0 ? 'All is well' : 'Not all is well'));
const isPhone = () => innerWidth <= 800;
/** Names of nodes stay as they are. */
const capital = (text: string) =>
  /^[a-z]+(?![\w-])/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
const sentenceOf = (text: string) => (text === '' ? '' : `${capital(text)}.`);
/** Short enough for the list. */
export const clock = (t: number) => (Math.abs(t) < 9995 ? (t / 1000).toFixed(2) : (t / 1000).toFixed(1));

export function Story(): JSX.Element {
  return (
    <>
      <Spoken />
      <Now />
      <Beats />
    </>
  );
}

/** For whoever does not see the page: what has just happened, in one piece; while time goes on, only what it was. */
function Spoken(): JSX.Element {
  const beat = beats.value[beatIndex.value];
  const told = beat?.sentences.map(({ text, because }) =>
    [text, isPlaying.value ? '' : sentenceOf(because)].filter(Boolean).join('. '),
  );
  return (
    <p class="spoken" role="status" aria-atomic="true">
      {showsOriginal.value && 'Originally: '}
      {beat === undefined ? quiet : `${moment(beat.t)}: ${told!.join('; ')}`}
    </p>
  );
}

function Now(): JSX.Element {
  const index = beatIndex.value;
  const beat = beats.value[index];
  const next = beats.value[index + 1];
  const since =
    beat === undefined
      ? 'Before the first event'
      : now.value - beat.t < NOW_MS
        ? 'Now'
        : `Since ${clock(beat.t)} s`;
  return (
    <section class="now">
      <div class="clock">{since}</div>
      {beat === undefined && isTold.value ? (
        <h2>Nothing is told of this time</h2>
      ) : beat === undefined ? (
        <>
          <h2>{quiet}</h2>
          <p>{unwell.value.length === 0 ? WELL : `${called.value(unwell.value.join('; '))}.`}</p>
        </>
      ) : (
        <div>
          <Telling sentence={beat.sentences[0]} isFirst />
          {beat.sentences.slice(1).map((sentence) => (
            <Telling key={sentence.text} sentence={sentence} />
          ))}
        </div>
      )}
      {next !== undefined ? (
        <p class="next">
          Next, in {span(next.t - now.value)}: {next.sentences[0].text}
        </p>
      ) : (
        !isUntold.value && <End />
      )}
    </section>
  );
}

/** On a phone the story is below the picture: its headline stays in sight. */
export function Headline(): JSX.Element {
  return (
    <p class="headline" aria-hidden="true">
      {beats.value[beatIndex.value]?.sentences[0].text ?? quiet}
    </p>
  );
}

function Telling({
  sentence,
  isFirst = false,
}: {
  readonly sentence: Sentence;
  readonly isFirst?: boolean;
}): JSX.Element {
  const { text, because, rule } = sentence;
  const reason = (
    <>
      {sentenceOf(because)}
      {rule !== null && ' '}
      {rule !== null && <Rule id={rule} />}
    </>
  );
  if (!isFirst)
    return (
      <p>
        <b>{text}</b>
        {because !== '' && '. '}
        {reason}
      </p>
    );
  return (
    <>
      <h2>{/^(the|no|an?) /.test(text) ? capital(text) : text}</h2>
      {(because !== '' || rule !== null) && <p>{reason}</p>}
    </>
  );
}

/** After the last event: what comes of it, and what would change it. */
function End(): JSX.Element {
  const { remarks, film } = showing.value!;
  return (
    <div class="next">
      <p>
        Nothing more {isTold.value ? 'is told' : 'happens'} until {roughly(film.document.durationMs)}.
      </p>
      {remarks.map((remark) => (
        <p key={remark}>{capital(called.value(remark))}.</p>
      ))}
      {listed.value.length > 0 && (
        <button type="button" onClick={openNext}>
          Next {listedKind.value.toLowerCase()}
        </button>
      )}
    </div>
  );
}

function Beats(): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const index = beatIndex.value;
  useEffect(() => {
    const line = list.current?.children[index];
    if (line instanceof HTMLElement && !isPhone())
      list.current!.scrollTo({
        top: Math.max(0, line.offsetTop - 52),
        behavior: isCalm() ? 'auto' : 'smooth',
      });
  }, [index]);
  return (
    <ol class="beats" ref={list} aria-label="The story, step by step">
      {beats.value.map(({ t, sentences: [{ text }] }, place) => (
        <li key={t}>
          <button
            type="button"
            aria-current={place === index ? 'step' : undefined}
            onClick={() => {
              goTo(place);
              // On a phone the picture is above the list.
              if (isPhone()) document.querySelector('.stage, .records')?.scrollIntoView();
            }}
            title={text}
          >
            <span>{clock(t)}</span>
            <span>{text}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** The narration panel: the current step with its reason, the next step, and the list of all steps. */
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

const NOW_THRESHOLD_MS = 60;
const HEALTHY_TEXT =
  'Every master takes writes, every replica copies its master, and every Sentinel hears from every master.';

/** Descriptions of the unhealthy nodes, shown before the first step. */
const problems = computed(() => (showing.value === null ? [] : unwellAt(showing.value.trace, now.value)));
const healthHeadline = computed(() => (problems.value.length === 0 ? 'All is well' : 'Not all is well'));
const isPhone = () => innerWidth <= 800;
/** Capitalizes a leading plain word, but not a node name such as `redis-1` or `r1`. */
const capitalize = (text: string) =>
  /^[a-z]+(?![\w-])/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
const toSentence = (text: string) => (text === '' ? '' : `${capitalize(text)}.`);
/** Formats a time in seconds without a unit, short enough for the step list. */
export const clock = (t: number) => (Math.abs(t) < 9995 ? (t / 1000).toFixed(2) : (t / 1000).toFixed(1));

export function Story(): JSX.Element {
  return (
    <>
      <LiveRegion />
      <CurrentStep />
      <StepList />
    </>
  );
}

/** Announces the current step to screen readers. The reasons are omitted during playback. */
function LiveRegion(): JSX.Element {
  const step = beats.value[beatIndex.value];
  const texts = step?.sentences.map(({ text, because }) =>
    [text, isPlaying.value ? '' : toSentence(because)].filter(Boolean).join('. '),
  );
  return (
    <p class="spoken" role="status" aria-atomic="true">
      {showsOriginal.value && 'Originally: '}
      {step === undefined ? healthHeadline : `${moment(step.t)}: ${texts!.join('; ')}`}
    </p>
  );
}

function CurrentStep(): JSX.Element {
  const index = beatIndex.value;
  const step = beats.value[index];
  const next = beats.value[index + 1];
  const since =
    step === undefined
      ? 'Before the first event'
      : now.value - step.t < NOW_THRESHOLD_MS
        ? 'Now'
        : `Since ${clock(step.t)} s`;
  return (
    <section class="now">
      <div class="clock">{since}</div>
      {step === undefined && isTold.value ? (
        <h2>Nothing is told of this time</h2>
      ) : step === undefined ? (
        <>
          <h2>{healthHeadline}</h2>
          <p>{problems.value.length === 0 ? HEALTHY_TEXT : `${called.value(problems.value.join('; '))}.`}</p>
        </>
      ) : (
        <div>
          <SentenceView sentence={step.sentences[0]} isFirst />
          {step.sentences.slice(1).map((sentence) => (
            <SentenceView key={sentence.text} sentence={sentence} />
          ))}
        </div>
      )}
      {next !== undefined ? (
        <p class="next">
          Next, in {span(next.t - now.value)}: {next.sentences[0].text}
        </p>
      ) : (
        !isUntold.value && <ClosingRemarks />
      )}
    </section>
  );
}

/** Repeats the current headline on phones, where the narration is below the diagram and out of view. */
export function Headline(): JSX.Element {
  return (
    <p class="headline" aria-hidden="true">
      {beats.value[beatIndex.value]?.sentences[0].text ?? healthHeadline}
    </p>
  );
}

function SentenceView({
  sentence,
  isFirst = false,
}: {
  readonly sentence: Sentence;
  readonly isFirst?: boolean;
}): JSX.Element {
  const { text, because, rule } = sentence;
  const reason = (
    <>
      {toSentence(because)}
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
      <h2>{/^(the|no|an?) /.test(text) ? capitalize(text) : text}</h2>
      {(because !== '' || rule !== null) && <p>{reason}</p>}
    </>
  );
}

/** Shown after the last step: remarks on the outcome and on the settings that would change it. */
function ClosingRemarks(): JSX.Element {
  const { remarks, trace } = showing.value!;
  return (
    <div class="next">
      <p>
        Nothing more {isTold.value ? 'is told' : 'happens'} until {roughly(trace.document.durationMs)}.
      </p>
      {remarks.map((remark) => (
        <p key={remark}>{capitalize(called.value(remark))}.</p>
      ))}
      {listed.value.length > 0 && (
        <button type="button" onClick={openNext}>
          Next {listedKind.value.toLowerCase()}
        </button>
      )}
    </div>
  );
}

function StepList(): JSX.Element {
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
      {beats.value.map(({ t, sentences: [{ text }] }, stepIndex) => (
        <li key={t}>
          <button
            type="button"
            aria-current={stepIndex === index ? 'step' : undefined}
            onClick={() => {
              goTo(stepIndex);
              // On a phone the diagram is above the list, so scroll it into view.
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

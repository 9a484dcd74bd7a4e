/** The narration panel: the current step with its reason, the next step, and the list of all steps. */

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatMs, formatRoughTime, formatTime } from '../../util/text/format.ts';
import { isLesson } from '../labInput.ts';
import type { NarratedSentence } from '../narration.ts';
import { describeUnhealthyNodes } from '../unhealthyNodes.ts';
import { Meters } from './Meters.tsx';
import { NextButton } from './menus.tsx';
import {
  currentStepIndex,
  goToStep,
  isPlaying,
  narrationSteps,
  now,
  prefersReducedMotion,
  revealedSteps,
} from './playback.ts';
import { RuleButton } from './RuleButton.tsx';
import { shortenNames } from './shortNames.ts';
import {
  isAnalysisPending,
  isLive,
  isQuizOpen,
  isRecorded,
  labInput,
  layoutInput,
  quizChoice,
  shownView,
  showsOriginal,
} from './store.ts';

const NOW_THRESHOLD_MS = 60;
/** Descriptions of the unhealthy nodes, shown before the first step. */
const problems = computed(() =>
  shownView.value === null ? [] : describeUnhealthyNodes(shownView.value.trace, now.value),
);
const healthHeadline = computed(() =>
  problems.value.length === 0 ? 'All nodes are healthy' : 'Some nodes are unhealthy',
);
const isPhone = () => innerWidth <= 800;
/** Capitalizes a leading plain word, but not a node name such as `redis-1`, `r1` or `app:`. */
const capitalize = (text: string) =>
  /^[a-z]+(?![\w:-])/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
const asHeadline = (text: string): string =>
  /^(the|no|an?|every|site|host) /.test(text) ? capitalize(text) : text;
const toSentence = (text: string) => (text === '' ? '' : capitalize(text).replace(/\.?$/, '.'));
/** Formats a time in seconds without a unit, short enough for the step list. */
export const formatSeconds = (t: number) =>
  Math.abs(t) < 9995 ? (t / 1000).toFixed(2) : (t / 1000).toFixed(1);

const listChoice = signal<boolean | null>(null);
/** A recording has no diagram, and in a lesson the reader has asked for the whole run. */
const isListOpen = computed(() => listChoice.value ?? (isRecorded.value || isLesson(labInput.value!)));

export function Narration(): JSX.Element {
  const isOpen = isListOpen.value;
  return (
    <>
      <LiveRegion />
      <CurrentStep />
      <Meters />
      <button
        type="button"
        id="events"
        aria-expanded={isOpen}
        onClick={() => {
          listChoice.value = !isOpen;
        }}
      >
        Events
      </button>
      {isOpen && <StepList />}
    </>
  );
}

/**
 * Announces the current step to screen readers. The reason for the step is included only while playback is
 * paused.
 */
function LiveRegion(): JSX.Element {
  const step = narrationSteps.value[currentStepIndex.value];
  const texts = step?.sentences.map(({ text, because }) =>
    [text, isPlaying.value ? '' : toSentence(because)].filter(Boolean).join('. '),
  );
  return (
    <p class="spoken" role="status" aria-atomic="true">
      {showsOriginal.value && 'Original run: '}
      {step === undefined ? healthHeadline : `${formatTime(step.t)}: ${texts!.join('; ')}`}
    </p>
  );
}

function CurrentStep(): JSX.Element {
  const index = currentStepIndex.value;
  const step = narrationSteps.value[index];
  const next = narrationSteps.value[index + 1];
  const since =
    step === undefined
      ? 'Before the first event'
      : now.value - step.t < NOW_THRESHOLD_MS
        ? 'Now'
        : `Since ${formatSeconds(step.t)} s`;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls, which needs the focus
    <section class="now" tabIndex={0} aria-label="Current event">
      <div class="clock">
        {since}
        {step !== undefined &&
          next === undefined &&
          !isAnalysisPending.value &&
          !isLive.value &&
          quizChoice.value === null &&
          layoutInput.value === null && <NextButton />}
      </div>
      {step === undefined && isRecorded.value ? (
        <h2>No events yet</h2>
      ) : step === undefined ? (
        <>
          <h2>{healthHeadline}</h2>
          {problems.value.length > 0 && <p>{shortenNames.value(problems.value.join('. '))}.</p>}
        </>
      ) : (
        <div>
          <SentenceView sentence={step.sentences[0]} isFirst />
          {step.sentences.slice(1).map((sentence) => (
            <SentenceView key={sentence.text} sentence={sentence} />
          ))}
        </div>
      )}
      {isQuizOpen.value ? (
        <p class="next">Choose an answer to see what happens.</p>
      ) : next !== undefined ? (
        isListOpen.value && (
          <p class="next">
            Next, in {formatMs(next.t - now.value)}: {next.sentences[0].text}
          </p>
        )
      ) : (
        step !== undefined && !isLive.value && <ClosingRemarks />
      )}
    </section>
  );
}

/** Repeats the current headline on phones, where the narration is below the diagram and out of view. */
export function Headline(): JSX.Element {
  return (
    <p class="headline" aria-hidden="true">
      {narrationSteps.value[currentStepIndex.value]?.sentences[0].text ?? healthHeadline}
    </p>
  );
}

function SentenceView({
  sentence,
  isFirst = false,
}: {
  readonly sentence: NarratedSentence;
  readonly isFirst?: boolean;
}): JSX.Element {
  const { text, because, rule } = sentence;
  const reason = (
    <>
      {toSentence(because)}
      {rule !== null && ' '}
      {rule !== null && <RuleButton id={rule} />}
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
      <h2>{asHeadline(text)}</h2>
      {(because !== '' || rule !== null) && <p>{reason}</p>}
    </>
  );
}

/** Shown after the last step: remarks on the outcome and on the settings that would change it. */
function ClosingRemarks(): JSX.Element {
  const { remarks, trace } = shownView.value!;
  return (
    <div class="next">
      <p>This is the last event. The run ends at {formatRoughTime(trace.document.durationMs)}.</p>
      {remarks.map((remark) => (
        <p key={remark}>{toSentence(shortenNames.value(remark))}</p>
      ))}
    </div>
  );
}

function StepList(): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const index = currentStepIndex.value;
  useEffect(() => {
    // Keep the previous step in view above the current one.
    const line = list.current?.children[Math.max(0, index - 1)];
    if (line instanceof HTMLElement && !isPhone())
      list.current!.scrollTo({
        top: Math.max(0, line.offsetTop - 8),
        behavior: prefersReducedMotion() ? 'auto' : 'smooth',
      });
  }, [index]);
  return (
    <ol class="beats" ref={list} aria-label="Events">
      {revealedSteps.value.map(({ t, sentences: [{ text }] }, stepIndex) => (
        <li key={t}>
          <button
            type="button"
            aria-current={stepIndex === index ? 'step' : undefined}
            onClick={() => {
              goToStep(stepIndex);
              // On a phone the diagram is above the list, so scroll it into view.
              if (isPhone()) document.querySelector('.stage, .records')?.scrollIntoView();
            }}
          >
            <span>{formatSeconds(t)}</span>
            <span>{text}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

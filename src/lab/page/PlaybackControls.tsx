/** The playback toolbar: play and step buttons, current time, speed, and time axis mode. */

import type { JSX } from 'preact';
import { formatTime } from '../../util/text/format.ts';
import { advance, lessonSteps } from './lessonProgress.ts';
import {
  isPlaying,
  isStretched,
  now,
  playbackRate,
  SPEEDS,
  type Speed,
  setPlaying,
  speed,
} from './playback.ts';

const ICONS = {
  previous: 'M4 3h2v12H4zM15 3v12L7 9z',
  next: 'M12 3h2v12h-2zM3 3v12l8-6z',
  play: 'M5 2.5v13L15.5 9z',
  pause: 'M4 3h3.5v12H4zM10.5 3H14v12h-3.5z',
} as const;

function Icon({ name }: { readonly name: keyof typeof ICONS }): JSX.Element {
  return (
    <svg viewBox="0 0 18 18" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}

const speedLabel = (each: Speed) => (each === 'auto' ? 'Auto' : `${each}×`);

function rateText(value: number): string {
  const digits = value < 0.0095 ? 3 : value < 0.095 ? 2 : value < 9.5 ? 1 : 0;
  return `at ${value.toFixed(digits)}×`;
}

function selectSpeed(each: Speed): void {
  const isSingleButton = innerWidth <= 800;
  speed.value = isSingleButton ? SPEEDS[(SPEEDS.indexOf(each) + 1) % SPEEDS.length]! : each;
}

export function PlaybackControls(): JSX.Element {
  const unit = lessonSteps.value.length > 0 ? 'step' : 'event';
  const isOn = isPlaying.value;
  return (
    <div class="bar">
      <div class="group">
        <button type="button" class="icon" aria-label={`Previous ${unit}`} onClick={() => advance(-1)}>
          <Icon name="previous" />
        </button>
        <button
          type="button"
          class="icon play"
          aria-label={isOn ? 'Pause' : 'Play'}
          onClick={() => setPlaying(!isOn)}
        >
          <Icon name={isOn ? 'pause' : 'play'} />
        </button>
        <button type="button" class="icon" aria-label={`Next ${unit}`} onClick={() => advance(1)}>
          <Icon name="next" />
        </button>
      </div>
      <div class="time">{formatTime(now.value).replace('-', '−')}</div>
      {lessonSteps.value.length === 0 && <SpeedAndAxis />}
    </div>
  );
}

function SpeedAndAxis(): JSX.Element {
  return (
    <>
      <span class="rate wide">{speed.value === 'auto' ? rateText(playbackRate.value) : ''}</span>
      <fieldset class="choice" aria-label="Playback speed">
        {SPEEDS.map((each) => (
          <button
            type="button"
            key={each}
            aria-pressed={each === speed.value}
            title={each === 'auto' ? 'Slows down when events are close together' : `${each} times real time`}
            onClick={() => selectSpeed(each)}
          >
            {speedLabel(each)}
          </button>
        ))}
      </fieldset>
      <div class="room" />
      <fieldset class="choice wide axis" aria-label="Time axis">
        {[false, true].map((each) => (
          <button
            type="button"
            key={String(each)}
            aria-pressed={isStretched.value === each}
            onClick={() => {
              isStretched.value = each;
            }}
          >
            {each ? 'By event' : 'Linear'}
          </button>
        ))}
      </fieldset>
    </>
  );
}

/** The built-in commands of `sentinelsim shell`, such as `wait`, `when`, `back` and `why`. */

import { eventNames } from '../../../cli/explanation/eventGlossary.ts';
import { explanationText } from '../../../cli/explanation/explanationText.ts';
import { exceededLimitOf } from '../../../domain/scenario/scenarioLimits.ts';
import { explainRun } from '../../../explain/explain.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { parseDuration } from '../../../util/text/durations.ts';
import { formatExactMs, formatTime } from '../../../util/text/format.ts';
import type { BuiltinCommand, PromptSession } from './session.ts';

/** Simulated time after which `when` stops waiting for its event. */
const MAX_WAIT_MS = 600_000;

function parseDurationUs(words: readonly string[]): number | null {
  const text = words.join(' ');
  return text.startsWith('-') ? null : parseDuration(/^\d+$/.test(text) ? `${text}s` : text);
}

function wait(session: PromptSession, words: readonly string[]): string {
  const us = parseDurationUs(words);
  if (us === null) return 'wait: expected a duration, such as wait 10s\n';
  const { scenario } = session.host.runtime.simulation.cluster;
  const exceeded = exceededLimitOf({ ...scenario, durationUs: session.nowUs + us });
  if (exceeded !== null)
    return `wait: ${exceeded.message}; expected ${exceeded.expected}. Wait a shorter time.\n`;
  session.options.onWait?.({ ...scenario, durationUs: us });
  session.advance(us);
  return '';
}

function findEventName(text: string): string | undefined {
  const names = eventNames();
  return [text, `+${text}`, `-${text}`].find((name) => names.includes(name));
}

function when(session: PromptSession, [text = '', node]: readonly string[]): string {
  const event = findEventName(text);
  if (event === undefined) {
    const hint = typoSuggestion(text, eventNames());
    return `when: expected an event, such as when +switch-master${hint === '' ? '' : `; ${hint}`}\n`;
  }
  const { runtime } = session.host;
  const { announcements } = runtime.simulation.recorder;
  let checkedCount = announcements.length;
  let isFound = false;
  const hasOccurred = () => {
    isFound ||= announcements
      .slice(checkedCount)
      .some((each) => each.event === event && (node === undefined || each.node === node));
    checkedCount = announcements.length;
    return isFound;
  };
  if (runtime.advanceUntil(hasOccurred, MAX_WAIT_MS)) return '';
  return `No ${event} event occurred within ${formatExactMs(MAX_WAIT_MS)}.\n`;
}

async function back(session: PromptSession, words: readonly string[]): Promise<string> {
  const us = parseDurationUs(words);
  if (us === null) return 'back: expected a duration, such as back 5s\n';
  if (session.options.drill !== undefined) return 'back is not available in a drill.\n';
  const interruptedLine = await session.rewind(Math.max(0, session.nowUs - us));
  const at = formatTime(session.nowUs / 1000);
  return interruptedLine === null
    ? `Rewound to ${at}\n`
    : `Rewound to ${at}, just before: ${interruptedLine}\n`;
}

function why(session: PromptSession): string {
  const { seed, paint } = session.options;
  const { prepared, nowUs } = session.host.runtime.simulation;
  const scenario = { ...prepared.scenario, durationUs: nowUs };
  return `${explanationText(explainRun({ ...prepared, scenario }, seed), paint)}\n`;
}

function help(): string {
  const rows = Object.values(BUILTIN_COMMANDS).map(({ usage, about }) => `  ${usage.padEnd(24)}${about}\n`);
  return `${rows.join('')}Any other input goes to a simulated bash with docker and redis-cli. Nothing real is run.\n`;
}

export const BUILTIN_COMMANDS: Readonly<Record<string, BuiltinCommand>> = {
  wait: { usage: 'wait 10s', about: 'advance the simulated time', run: wait },
  when: { usage: 'when +switch-master', about: 'advance until this event occurs', run: when },
  back: { usage: 'back 5s', about: 'rewind, undoing the commands entered since', run: back },
  why: { usage: 'why', about: 'explain failovers, missing failovers, and refused or lost writes', run: why },
  save: {
    usage: 'save incident.yaml',
    about: 'save the session as a scenario for sentinelsim run',
    run: ({ options, host }, [file]) =>
      file === undefined
        ? 'save: expected a file name, such as save incident.yaml\n'
        : options.save(host, file),
  },
  help: { usage: 'help', about: 'show this list', run: help },
  exit: {
    usage: 'exit',
    about: 'leave the shell (or press Ctrl-D)',
    run: (session) => {
      session.hasExited = true;
      return '';
    },
  },
};

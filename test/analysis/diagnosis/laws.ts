/**
 * What replays can refute of a diagnosis. Each law returns its violations, or null if the incident does not meet its
 * precondition. They read the screen where they can, so that they share no decision with the diagnosis.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bestFixOf } from '../../../src/analysis/diagnosis/adviseOnRun.ts';
import { causeText, causeOf as runCauseOf } from '../../../src/analysis/diagnosis/cause.ts';
import { replay } from '../../../src/analysis/diagnosis/replay.ts';
import { figuresOf, LOSS_FIGURES } from '../../../src/analysis/explain/figures.ts';
import { figureOfCheck } from '../../../src/analysis/search/checkAdvice.ts';
import { failedWorstFirst } from '../../../src/analysis/verdict/faultSummary.ts';
import { asSentence, causeAndFixTexts } from '../../../src/cli/causeAndFix.ts';
import { causeAndFixOfRun } from '../../../src/cli/runScreen/adviceRows.ts';
import { diagnosisTexts } from '../../../src/cli/testAdvice.ts';
import { failedRunLines } from '../../../src/library/failedRunLines.ts';
import { settingValuesOf } from '../../../src/simulation/run/settingValues.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosisOf, preparedRunOf } from '../../support/diagnosis.ts';
import { searchTest, setupOf } from '../../support/judging.ts';
import { blockOf, rowOf, screenOf, unwrapped } from './screenRows.ts';

export function observe(args) {
  const diagnosis = diagnosisOf(args);
  const [run, advice] = [diagnosis.original(), diagnosis.advice()];
  return { args, run, advice, figure: advice.harm?.figure, screen: screenOf(diagnosis) };
}

/** The ms in one unit of each timer. */
const TIMERS = {
  'down-after-milliseconds': 1,
  'failover-timeout': 1,
  'min-replicas-max-lag': 1000,
  'repl-timeout': 1000,
  'repl-diskless-sync-delay': 1000,
  'shutdown-timeout': 1000,
};
const WRITE_INTERVAL_MS = 100;
const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const unless = (holds, violation) => (holds ? [] : [violation]);

/**
 * Precondition: a downtime that ends, or a loss, follows a timer in both directions by at least half its change. After
 * a failed attempt, down-after-milliseconds does not count: it only shifts the retries, and no write waits for it.
 */
function namesItsTimers({ args, run, advice, figure, screen }) {
  if (figure !== 'downtimeMs' && figure !== 'lostWrites') return null;
  const harmMsOf = (each) => {
    const harm = figuresOf(each)[figure];
    if (harm === null || harm.isOpen) return Number.NaN;
    return figure === 'lostWrites' ? harm.value * WRITE_INTERVAL_MS : harm.value;
  };
  const timers = Object.entries(TIMERS).filter(([name, unitMs]) => {
    const value = Number(settingValuesOf(run.prepared.scenario, name)[0]);
    if (
      name.startsWith('down-after') &&
      advice.breakdown?.parts.some(({ condition }) => condition === 'retry')
    )
      return false;
    const step = 0.6 * value;
    const follows = (sign) => {
      const changed = replay(preparedRunOf([...args, '--change', `${name}=${value + sign * step}`]), 1);
      return sign * (harmMsOf(changed) - harmMsOf(run)) > (step * unitMs) / 2;
    };
    return harmMsOf(run) > (step * unitMs) / 2 && follows(-1) && follows(1);
  });
  if (timers.length === 0) return null;
  const named =
    figure === 'lostWrites'
      ? rowOf(screen, 'Lost')
      : advice.breakdown.parts.map(({ setting }) => setting?.name);
  return timers.flatMap(([name]) => unless(named.includes(name), `no part names ${name}`));
}

const LACKS_VOTES = ['master-seen', 'too-few-sentinels', 'unknown-sentinels', 'silent-sentinels'];
const LACKS_REPLICA = ['replica-lag', 'replica-connecting', 'resync', 'sync-delay', 'replica-not-repointed'];
/** Replicas report once a second, and the master counts them once a second. */
const REPORT_MS = 2500;

/** Precondition: a part lasts long enough for the events to refute it. */
function agreesWithEvents({ run }) {
  const { failovers, actions, events } = run.document;
  const spans = (run.breakdown()?.parts ?? [])
    .filter(({ condition }) => [...LACKS_VOTES, ...LACKS_REPLICA].includes(condition))
    .flatMap(({ condition, spans }) => spans.map(([from, to]) => ({ condition, from, to })))
    .filter(({ from, to }) => to - from > 2 * REPORT_MS);
  if (spans.length === 0) return null;
  return spans.flatMap(({ condition, from, to }) => {
    const failover = failovers.findLast(
      ({ promotedAt }) => promotedAt !== null && promotedAt < to - REPORT_MS,
    );
    const isUndisturbed = (sinceMs) =>
      !actions.some(({ t }) => t > sinceMs && t < to - REPORT_MS) &&
      !events.some(({ t, event }) => event === 'role-changed' && t > sinceMs && t < to - REPORT_MS);
    if (failover === undefined) return [];
    if (LACKS_VOTES.includes(condition)) {
      const hasNewFault = actions.some(({ t }) => t > failover.tryAt && t < from + REPORT_MS);
      return unless(hasNewFault, `${condition} after a failover`);
    }
    const sync = events.findLast(
      ({ t, node, event }) =>
        ['partial-resync', 'full-resync-done'].includes(event) &&
        events.findLast((each) => each.node === node && each.event === 'role-changed' && each.t <= t)
          ?.message === `replica ${failover.to}` &&
        t > failover.promotedAt &&
        t < to - REPORT_MS,
    );
    return unless(!sync || !isUndisturbed(sync.t), `${condition}, although ${sync?.node} is in sync`);
  });
}

const DURATION = String.raw`(?:over )?(?:(\d+) min)? ?(?:([\d.]+) s\b)?`;
const secondsIn = ([, minutes = 0, seconds = 0]) => 60 * minutes + Number(seconds);
const numberOf = (text) => Number(text.replaceAll(',', ''));

/** Precondition: the downtime or the lost writes lead. */
function addsUp({ figure, screen }) {
  if (figure === 'lostWrites') {
    const headline = numberOf(/([\d,]+) acknowledged write/.exec(unwrapped(screen))[1]);
    const rows = sum(
      [...blockOf(screen, 'Lost').matchAll(/^ *([\d,]+) {2}/gm)].map(([, each]) => numberOf(each)),
    );
    return unless(rows === headline, `rows of ${rows} lost writes under ${headline}`);
  }
  if (figure !== 'downtimeMs') return null;
  const headline = secondsIn(new RegExp(`(?:stopped for|downtime is) ${DURATION}`).exec(unwrapped(screen)));
  const rows = sum(
    [...blockOf(screen, 'Downtime').matchAll(new RegExp(`^ *${DURATION} {2}`, 'gm'))].map(secondsIn),
  );
  // Rows are rounded, and a rest of under 1 % has none.
  return unless(Math.abs(rows - headline) <= 0.25 + 0.02 * headline, `rows of ${rows} s under ${headline} s`);
}

const SETTING = new RegExp(
  `(${[...Object.keys(TIMERS), 'min-replicas-to-write', 'appendonly', 'appendfsync'].join('|')}) (\\d+|yes|no|everysec)\\b(?: \\(([^)]*)\\))?`,
  'g',
);

const causeOf = (advice) =>
  causeAndFixTexts(causeAndFixOfRun(advice, true))
    .find((row) => row.startsWith('Cause: '))
    ?.slice('Cause: '.length);

/** Precondition: the Cause gives the value of a setting. */
function citesTruly({ args, advice }) {
  const settings = [...(causeOf(advice) ?? '').matchAll(SETTING)];
  if (settings.length === 0) return null;
  const folder = join(dirname(args[0]), 'd');
  const files = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
  return settings.flatMap(([text, name, value, origin = '']) => {
    const [, file, line] = /^(.*):(\d+)$/.exec(origin) ?? [];
    if (file) {
      const words = readFileSync(file, 'utf8').split('\n')[line - 1].split(' ');
      return unless(words.includes(name) && words.at(-1) === value, `${text} is not on that line`);
    }
    if (origin === 'set at run time')
      return unless(args.join().includes(`${name}, ${value}`), `no command: ${text}`);
    return unless(
      origin === 'the default' && !files.join().includes(name),
      `${text} has a wrong origin, or none`,
    );
  });
}

function replayWith({ options, entry }, args) {
  const prepared = preparedRunOf([...args, ...options]);
  if (entry === undefined) return replay(prepared, 1);
  const replaced = JSON.stringify(preparedRunOf(args).scenario.timeline[entry.index]);
  const timeline = prepared.scenario.timeline
    .map((each) => (JSON.stringify(each) === replaced ? entry.by : each))
    .sort((a, b) => a.atUs - b.atUs);
  const durationUs = prepared.scenario.durationUs + 600_000_000;
  return replay({ ...prepared, scenario: { ...prepared.scenario, timeline, durationUs } }, 1);
}

/** The sizes of the parts of a harm, by condition or reason. */
function partSizesOf(run, figure) {
  if (figure === 'lostWrites') return run.document.clients[0].lost?.reasons ?? {};
  return Object.fromEntries((run.breakdown()?.parts ?? []).map(({ condition, ms }) => [condition, ms]));
}

/** Precondition: the screen has a Fix. An edit of a client has no options, so only its figures are required. */
function fixUndoesIt({ args, run, advice, screen }) {
  const text = rowOf(screen, 'Fix');
  if (text === '' || text.startsWith('None')) return null;
  const fix = bestFixOf(advice, 'lasting');
  if (fix === undefined || fix.client)
    return unless(
      /→|\.conf:\d/.test(rowOf(screen, 'Cause') + text),
      `neither replayed nor of a defect: ${text}`,
    );
  const fixed = replayWith(fix, args);
  const wrong = fix.effects.filter(
    ({ figure, after }) => !after?.isOpen && figuresOf(fixed)[figure]?.value !== after?.value,
  );
  if (wrong.length > 0) return [`another replay differs in ${wrong[0].figure}: ${text}`];
  if (fix.aim !== 'downtimeMs' && fix.aim !== 'lostWrites') return [];
  const [before, after] = [partSizesOf(run, fix.aim), partSizesOf(fixed, fix.aim)];
  const large = Object.entries(before).filter(([, size]) => size > sum(Object.values(before)) / 5);
  return unless(
    large.some(([name, size]) => (after[name] ?? 0) < 0.8 * size),
    `no large part shrinks: ${text}`,
  );
}

/** Precondition: the screen has a Cause. These clusters are sound, so an action has started each harm. */
function storyHasItsEvents({ run, screen }) {
  const cause = rowOf(screen, 'Cause');
  if (cause === '') return null;
  const timesIn = (text, pattern) => [...text.matchAll(pattern)].map(([, time]) => time);
  const told = timesIn(screen.split(/\n\n(?:Downtime|Lost|Cause) /)[0], /^ +(-?[\d.]+) s {2}/gm);
  const pattern = /\b(?:[Aa]t|since) (-?[\d.]+) s\b/g;
  const [trigger] = timesIn(cause.split(/\. /)[0], pattern);
  const isAction = run.document.actions.some(({ t }) => Math.abs(t - 1000 * trigger) <= 50);
  return [
    ...unless(isAction, `it begins with no action: ${cause}`),
    ...timesIn(cause, pattern).flatMap((time) =>
      unless(told.includes(time), `the story lacks ${time} s: ${cause}`),
    ),
  ];
}

/** The summary of `run --runs` against a single run with the seed that it names. */
async function summaryViolationsOf(args) {
  const { out } = await runCli(['run', ...args, '--runs', '2', '--verbose']);
  const seed = /^Next .* --seed (\d+)$/m.exec(out)[1];
  const cause = causeText(diagnosisOf([...args, '--seed', seed]).cause());
  const [said, expected] = [rowOf(out, 'Cause'), cause ? `With seed ${seed}: ${cause}.` : ''];
  // A line can break inside a long path.
  return unless(
    said.replaceAll(' ', '') === expected.replaceAll(' ', ''),
    `--runs says ${said}, and run ${cause}`,
  );
}

/** Precondition: the run does harm. `test` is asked if a threshold can fail for that harm. */
async function hasOneCause({ args, run, advice, figure }) {
  const cause = causeOf(advice);
  if (cause === undefined) return null;
  const ofProperty = failedRunLines({ prepared: run.prepared, seed: 1 }, '').find((row) =>
    row.startsWith('Cause'),
  );
  const violations = unless(
    ofProperty === `Cause: ${cause}`,
    `a property says ${ofProperty}, and run ${cause}`,
  );
  violations.push(...(await summaryViolationsOf(args)));
  if (figure !== 'downtimeMs' && figure !== 'lostWrites') return violations;
  const require = [LOSS_FIGURES.includes(figure) ? 'lostWrites atMost 0' : 'downtime within 100ms'];
  const settings = { require, runs: 1 };
  const test = await searchTest(run.prepared, settings);
  const ofTest = await diagnosisTexts(run.prepared, test, setupOf(settings));
  // The client of `test` begins to write earlier, so its run is another one.
  const [
    {
      check,
      counterexample: { prepared, seed },
    },
  ] = failedWorstFirst(test.summary.findings);
  const ofRun = asSentence(causeText(runCauseOf(replay(prepared, seed), { missed: [figureOfCheck(check)] })));
  return [...violations, ...unless(ofTest.cause === ofRun, `test says ${ofTest.cause}, and run ${ofRun}`)];
}

export const LAWS = {
  namesItsTimers,
  agreesWithEvents,
  addsUp,
  citesTruly,
  fixUndoesIt,
  storyHasItsEvents,
  hasOneCause,
};

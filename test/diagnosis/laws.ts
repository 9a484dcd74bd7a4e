/**
 * What replays can refute of a diagnosis. Each law returns its violations, or null if the incident does not meet its
 * precondition. They read the screen where they can, so that they share no decision with the diagnosis.
 */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { asSentence, causeAndFixTexts } from '../../src/cli/causeAndFix.ts';
import { causeAndFixOfRun } from '../../src/cli/runScreen/adviceRows.ts';
import { diagnosisTexts } from '../../src/cli/testAdvice.ts';
import { causeText } from '../../src/diagnosis/causeText.ts';
import { cureOf, isEditReplayed } from '../../src/diagnosis/defects/defect.ts';
import { diagnoseRun } from '../../src/diagnosis/diagnoseRun.ts';
import { lossPartsOf } from '../../src/diagnosis/lossParts.ts';
import { replay } from '../../src/diagnosis/replay.ts';
import { settingsOfNode } from '../../src/domain/deployment/config/nodeSettings.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { eventsWithStartUp, MINOR_LOSS_WRITES } from '../../src/domain/runResult/runDocument.ts';
import { CHECK_NAMES } from '../../src/domain/scenario/checkNames.ts';
import { promptFailoverMs } from '../../src/domain/scenario/timeSpans.ts';
import { effectsText, figuresOf, LOSS_FIGURES, sizeOf, valuesText } from '../../src/explain/figures.ts';
import { LAST_RESORT } from '../../src/explain/fixText.ts';
import { failedRunLines } from '../../src/library/failedRunLines.ts';
import { mainPartOf, mainPartsOf } from '../../src/simulation/conditions/breakdown.ts';
import { settingValuesOf } from '../../src/simulation/run/settingValues.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { lazy } from '../../src/util/memoize.ts';
import { failedWorstFirst } from '../../src/verdict/faultSummary.ts';
import { figureOfCheck } from '../../src/verdict/search/checkAdvice.ts';
import { runCli } from '../support/cli.ts';
import { diagnosisOf, preparedRunOf } from '../support/diagnosis.ts';
import { searchTest } from '../support/judging.ts';
import { blockOf, rowOf, screenOf, unwrapped, withoutHeadline } from './screenRows.ts';

/** To ask the other entry points for their Cause takes longer than all the rest. */
export function observe(args, { comparesEntryPoints }) {
  const diagnosis = diagnosisOf(args);
  const [run, advice] = [diagnosis.original(), diagnosis.advice()];
  const observed = { args, run, advice, figure: advice.harm?.figure, screen: screenOf(diagnosis) };
  return { ...observed, otherCauses: lazy(() => (comparesEntryPoints ? otherCausesOf(observed) : [])) };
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

/** The run with another value of a setting, also where a command of the timeline sets it. */
function replayWithValue(args, name, value) {
  const given = args.map((each) => each.replace(new RegExp(`(?<=${name}, )\\w+`), value));
  return replay(preparedRunOf([...given, '--change', `${name}=${value}`]), 1);
}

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
    const step = Math.round(0.6 * value);
    const follows = (sign) => {
      const changed = replayWithValue(args, name, value + sign * step);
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
function spansAgree({ run }) {
  const { failovers, actions, events, fullResyncs } = run.document;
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
      ![...actions, ...fullResyncs].some(({ t }) => t > sinceMs && t < to - REPORT_MS) &&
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

const STOPPING_FAULTS =
  /^(?:crash|shutdown|power loss|crash-container|delete-pod|drain|rollout|remove-node)$/;

/** Precondition: the Cause says why a node is down, that one has restarted or had the lost writes, that a resync is only delayed, or that votes are missing. */
function claimsAgree({ run, advice }) {
  const cause = causeOf(advice) ?? '';
  const events = eventsWithStartUp(run.document);
  const countOf = (name, node) => events.filter((each) => each.event === name && each.node === node).length;
  const claims = [
    ...[...cause.matchAll(/ down \(([\w -]+) at [\d.]+ s\)/g)].map(([text, fault]) =>
      unless(STOPPING_FAULTS.test(fault), `this stops no process:${text}`),
    ),
    ...[...cause.matchAll(/(\S+) (?:need\w+ \w+ full resync, because it )?restarted/g)]
      .filter(([, node]) => events.some((each) => each.node === node))
      .map(([text, node]) => unless(countOf('ready', node) > 1, `it has started only once: ${text}`)),
    ...[...cause.matchAll(/(\S+) needs \w+ full resync[^.]*\. The master delays/g)].map(([text, node]) => {
      const tries = run.document.fullResyncs.filter(({ replica }) => replica === node).length;
      return unless(tries <= countOf('full-resync-done', node) + 1, `its resyncs fail: ${text}`);
    }),
    ...(/((?:[^\s,]+(?:, | and ))*\S+) had them/.exec(cause)?.[1].split(/, | and /) ?? []).map((node) => {
      const held = run.lostWrites().filter(({ trace }) => trace?.copies.some((each) => each.node === node));
      return unless(2 * held.length >= lossPartsOf(run)[0].count, `${node} had only ${held.length}`);
    }),
    ...[...cause.matchAll(/needs (?:at least )?(\d+) votes[^.:]*, but can get only (\d+)/g)].map(
      ([text, needed, got]) => unless(Number(got) < Number(needed), `that is enough: ${text}`),
    ),
  ];
  return claims.length === 0 ? null : claims.flat();
}

function agreesWithEvents(observed) {
  const results = [spansAgree(observed), claimsAgree(observed)].filter((each) => each !== null);
  return results.length === 0 ? null : results.flat();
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

const ORIGIN = String.raw`[^)]*:\d+|--change[^)]*|set at run time|the default`;
const SETTING = new RegExp(
  `(${[...Object.keys(TIMERS), 'min-replicas-to-write', 'quorum', 'appendonly', 'appendfsync'].join('|')}) (\\d+|yes|no|everysec)\\b(?:[^.(]* \\((${ORIGIN})\\))?`,
  'gi',
);

const causeOf = (advice) =>
  causeAndFixTexts(causeAndFixOfRun(advice, true))
    .find((row) => row.startsWith('Cause: '))
    ?.slice('Cause: '.length);

function filesOf([target]) {
  const folder = statSync(target).isFile() ? dirname(target) : target;
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
}

const settingsIn = (cause = '') =>
  [...cause.matchAll(SETTING)].map(([text, name, value, origin = '']) => ({
    text,
    name: name.toLowerCase(),
    value,
    origin,
  }));

function originViolationsOf({ text, name, value, origin }, args) {
  const [, file, line] = /^(.*):(\d+)$/.exec(origin) ?? [];
  if (file) {
    const words = name === 'quorum' ? 'monitor \\S+ \\S+ \\d+' : `${name}(?: m| mymaster)?`;
    const cited = readFileSync(file, 'utf8').split('\n')[line - 1];
    return unless(new RegExp(`${words} ${value}\\b`).test(cited), `${text} is not on that line`);
  }
  if (origin.startsWith('--change'))
    return unless(args.includes(`${name}=${value}`), `no such option: ${text}`);
  if (origin === 'set at run time')
    return unless(args.join().includes(`${name}, ${value}`), `no command: ${text}`);
  const isUnset = ![...filesOf(args), ...args].join().includes(name);
  return unless(origin === 'the default' && isUnset, `${text} has a wrong origin, or none`);
}

/** Precondition: the Cause of some entry point gives the value of a setting. */
async function citesTruly({ args, advice, otherCauses }) {
  const causes = [causeOf(advice), ...(await otherCauses()).map(({ said }) => said)];
  const settings = [...new Set(causes)].flatMap(settingsIn);
  return settings.length === 0 ? null : settings.flatMap((each) => originViolationsOf(each, args));
}

function preparedWith({ options, entry, omittedEntries = [] }, args) {
  const prepared = preparedRunOf([...args, ...options]);
  if (entry === undefined && omittedEntries.length === 0) return prepared;
  const original = preparedRunOf(args).scenario.timeline.map((each) => JSON.stringify(each));
  const indexOf = (each) => original.indexOf(JSON.stringify(each));
  const timeline = prepared.scenario.timeline
    .filter((each) => !omittedEntries.includes(indexOf(each)))
    .map((each) => (indexOf(each) === entry?.index ? entry.by : each))
    .sort((a, b) => a.atUs - b.atUs);
  const durationUs = prepared.scenario.durationUs + 600_000_000;
  return { ...prepared, scenario: { ...prepared.scenario, timeline, durationUs } };
}

/** The runs that the rows Fix and Now promise, each with the figures that it claims. */
function promisedRunsOf({ args, advice, screen }) {
  const promised = (label, prepared, effects, actsAtMs = 0) => ({
    text: rowOf(screen, label),
    isEdit: label === 'Fix',
    fixed: replay(prepared, 1),
    effects,
    actsAtMs,
  });
  const [fix, now, cure] = [advice.bestFix('lasting'), advice.bestFix('immediate'), cureOf(advice)];
  const runs = [];
  if (cure && rowOf(screen, 'Fix').includes('Replayed'))
    runs.push(promised('Fix', cure.prepared, cure.effects));
  else if (fix && !fix.client && rowOf(screen, 'Fix').includes(effectsText(fix.effects)))
    runs.push(promised('Fix', preparedWith(fix, args), fix.effects));
  if (now && rowOf(screen, 'Now') !== '') {
    const [, amount, unit] = / at ([\d.]+) (s|min)\b/.exec(now.text);
    runs.push(promised('Now', preparedWith(now, args), now.effects, amount * (unit === 's' ? 1000 : 60_000)));
  }
  return runs;
}

function standardViolationsOf({ run, figure }, { text, fixed, effects, actsAtMs }) {
  const [before, after] = [figuresOf(run), figuresOf(fixed)];
  const aim = figure === 'unsyncedReplicas' ? 'unhealthyNodes' : figure;
  const deployments = [run, fixed].map(({ prepared }) => prepared.scenario.deployment);
  const ordinaryMs = Math.min(...deployments.map(promptFailoverMs));
  const ordinary = LOSS_FIGURES.includes(aim) ? MINOR_LOSS_WRITES : Number(aim.endsWith('Ms')) * ordinaryMs;
  const past = aim === 'downtimeMs' ? Math.max(0, actsAtMs - writeDowntimeOf(run.document).gap[0]) : 0;
  const [harm, left] = [before, after].map((figures) => sizeOf(figures[aim]) - past);
  const lossOf = (figures) => Math.max(...LOSS_FIGURES.map((name) => figures[name]?.value ?? 0));
  const isLastResort = text.includes(LAST_RESORT);
  return [
    ...effects.flatMap((each) => [
      ...unless(each.before?.value === before[each.figure]?.value, `not this run's ${each.figure}: ${text}`),
      ...unless(
        each.after?.isOpen || each.after?.value === after[each.figure]?.value,
        `another replay differs in ${each.figure}: ${text}`,
      ),
    ]),
    ...unless(
      (fixed.document.ineffectiveActions?.length ?? 0) <= (run.document.ineffectiveActions?.length ?? 0),
      `an action no longer takes effect: ${text}`,
    ),
    ...unless(left < harm / 3 || left <= ordinary, `it leaves ${left} of ${harm}: ${text}`),
    ...unless(
      isLastResort || lossOf(after) <= Math.max(MINOR_LOSS_WRITES, 1.1 * lossOf(before)),
      `it loses ${lossOf(after)} instead of ${lossOf(before)}: ${text}`,
    ),
    ...unless(!isLastResort || before.downtimeMs.isOpen, `writes resume without it: ${text}`),
  ];
}

/** Precondition: the screen has a Fix or a Now. An edit of a client has no options, so only its figures are required. */
function meetsTheStandard(observed) {
  const { screen } = observed;
  const text = rowOf(screen, 'Fix');
  if (text + rowOf(screen, 'Now') === '') return null;
  return [
    ...unless(
      text === '' || /→|not simulated|\.(?:conf|yaml):\d/.test(rowOf(screen, 'Cause') + text),
      `neither replayed nor of a defect: ${text}`,
    ),
    ...promisedRunsOf(observed).flatMap((each) => standardViolationsOf(observed, each)),
  ];
}

/** The settings that differ on a node that both deployments have. */
function changedSettingsOf(before, after) {
  const nodesOf = ({ redis, sentinels }) => [...redis, ...sentinels];
  const names = nodesOf(before).flatMap((node) => {
    const edited = nodesOf(after).find(({ name }) => name === node.name) ?? node;
    const [old, now] = [node, edited].map(settingsOfNode);
    return [...old.keys(), ...now.keys()]
      .filter((key) => old.get(key) !== now.get(key))
      .map((key) => {
        const name = key.replace(/^sentinel /, '').split(' ')[0];
        const addressOf = (settings) => settings.get(key).replace(/ \d+$/, '');
        return name === 'monitor' && addressOf(old) === addressOf(now) ? 'quorum' : name;
      });
  });
  return [...new Set(names)];
}

const NAMED_SETTING =
  /\b(?:quorum|appendonly|appendfsync|masterauth|requirepass|(?:min|repl|replica|down|failover|announce|auth)-[a-z-]+)\b/g;

/** Precondition: a Fix has figures, and edits the deployment. New nodes and addresses change settings of their own. */
function namesItsEdit(observed) {
  const { run, advice, screen } = observed;
  const fix = promisedRunsOf(observed).find(({ isEdit }) => isEdit);
  const [before, after] = [run, fix?.fixed].map((each) => each?.prepared.scenario.deployment);
  if (fix === undefined || /^(?:Leave out|Run [A-Z]+ |Instead of)/.test(fix.text)) return null;
  const [instruction] = fix.text.split(/\. Replayed: |: [^:]*→/);
  const changed = changedSettingsOf(before, after);
  const isLayout = /fixed IP|^Run \w+ Sentinels/.test(instruction);
  const named = instruction.replace(/\(.*?\)/g, '').match(NAMED_SETTING) ?? [];
  return [
    ...unless(!/not simulated|\bOr\b|, or /.test(fix.text), `other advice is joined: ${fix.text}`),
    ...unless(!rowOf(screen, 'Fix').includes('Replayed') || isEditReplayed(advice), `no edit: ${fix.text}`),
    ...changed.flatMap((name) =>
      unless(isLayout || instruction.includes(name), `it also changes ${name}: ${fix.text}`),
    ),
    ...named.flatMap((name) =>
      unless(isLayout || changed.includes(name), `it leaves ${name} as it is: ${fix.text}`),
    ),
  ];
}

/** The arguments without the `--fault` options that give these entries of the timeline. */
function argsWithout(args, entries) {
  const keysOf = (timeline) => timeline.map((each) => JSON.stringify(each));
  const isLeftOut = (index) => {
    if (args[index] !== '--fault') return false;
    const rest = keysOf(preparedRunOf(args.toSpliced(index, 2)).scenario.timeline);
    return keysOf(entries).some((key) => !rest.includes(key));
  };
  return args.filter((_, index) => !isLeftOut(index) && !isLeftOut(index - 1));
}

/** Precondition: the Cause gives the harm without some faults, and others remain. Only an open figure depends on the duration. */
function omissionsAreTrue({ args, run, advice }) {
  const omissions = advice.trigger?.omissions ?? [];
  if (omissions.length === 0) return null;
  return omissions.flatMap(({ steps, effect }) => {
    const rest = argsWithout(
      args,
      steps.flatMap(({ entries }) => entries),
    );
    const { figure } = effect;
    if (!rest.includes('--fault') || effect.after.isOpen || figure === 'strandedWrites') return [];
    const after = figuresOf(replay(preparedRunOf(rest), 1))[figure];
    if (after === null) return [];
    const values = valuesText({ figure, before: figuresOf(run)[figure], after });
    return [
      ...unless(causeOf(advice).includes(values), `${rest.slice(1)} gives ${values}: ${causeOf(advice)}`),
      ...unless(sizeOf(after) <= 0.8 * sizeOf(effect.before), `no clear gain: ${values}`),
    ];
  });
}

/** Precondition: the screen has a Cause. These clusters are sound, so an action has started each harm. */
function storyHasItsEvents({ run, advice, screen }) {
  const cause = rowOf(screen, 'Cause');
  if (cause === '') return null;
  const timesIn = (text, pattern) => [...text.matchAll(pattern)].map(([, time]) => time);
  const told = timesIn(
    withoutHeadline(screen).split(/\n(?:Downtime|Lost|Cause) /)[0],
    /^ +(-?[\d.]+) s {2}/gm,
  );
  const pattern = /\b(?:[Aa]t|since) (-?[\d.]+) s\b/g;
  // A defect precedes the trigger.
  const leadsWithDefect = advice.defects.some((each) => each.cause !== undefined && each.atMs === undefined);
  const isListed = leadsWithDefect || advice.followUp || advice.trigger?.step === undefined;
  const [trigger] = timesIn(isListed ? cause : cause.split(/\. /)[0], pattern);
  const isAction = run.document.actions.some(({ t }) => Math.abs(t - 1000 * trigger) <= 50);
  return [
    ...unless(isAction, `it begins with no action: ${cause}`),
    ...timesIn(cause, pattern).flatMap((time) =>
      unless(told.includes(time), `the story lacks ${time} s: ${cause}`),
    ),
  ];
}

/** The summary of `run --runs`, and a single run with the seed that it names. */
async function summaryCauseOf(args) {
  const { out } = await runCli(['run', ...args, '--runs', '2', '--verbose']);
  const seed = /^Next .*--seed (\d+)/m.exec(out)[1];
  const cause = causeText(diagnosisOf([...args, '--seed', seed]).cause());
  const [said, ofRun] = [rowOf(out, 'Cause'), cause ? `With seed ${seed}: ${cause}.` : ''];
  // A line can break inside a long path.
  return {
    entry: '--runs',
    said: said.replaceAll(' ', '') === ofRun.replaceAll(' ', '') ? ofRun : said,
    ofRun,
  };
}

/** The client of `test` begins to write earlier, so its run is another one. */
async function testCauseOf({ args, run, figure }) {
  const thresholdOn = (name) =>
    LOSS_FIGURES.includes(name) ? 'lostWrites atMost 0' : 'downtime within 100ms';
  const settings = { require: [thresholdOn(figure)], runs: 1 };
  const test = await searchTest(run.prepared, settings);
  const { cause } = await diagnosisTexts(run.prepared, test);
  const [{ check, counterexample }] = failedWorstFirst(test.summary.findings);
  const { prepared, seed } = counterexample;
  const { clients, timeline, durationUs } = prepared.scenario;
  const sameRunOf = (more) => {
    const own = preparedRunOf([...args, '--require', thresholdOn(figureOfCheck(check)), ...more]);
    // As in the saved run, which expects the check that has failed.
    const isBuiltIn = check.requirement === null && CHECK_NAMES.includes(check.name);
    const expect = isBuiltIn ? [{ kind: 'check', text: check.name, name: check.name }] : own.scenario.expect;
    return { ...own, scenario: { ...own.scenario, clients, timeline, durationUs, expect } };
  };
  const reload = (changes) =>
    sameRunOf(changes.flatMap(({ name, value }) => ['--change', `${name}=${value}`]));
  const ofRun = diagnoseRun(sameRunOf([]), simulate(sameRunOf([]), seed), reload).cause();
  return { entry: 'test', said: cause, ofRun: asSentence(causeText(ofRun)) };
}

/** What each other entry point says of a run, and what `run` says. `test` is asked if a threshold can fail for the harm. */
async function otherCausesOf(observed) {
  const { args, run, advice, figure } = observed;
  const ofRun = causeOf(advice);
  if (ofRun === undefined) return [];
  const rows = failedRunLines({ prepared: run.prepared, seed: 1 }, '');
  const said = rows.find((row) => row.startsWith('Cause: '))?.slice('Cause: '.length);
  const causes = [{ entry: 'a property', said, ofRun }, await summaryCauseOf(args)];
  if (figure === 'downtimeMs' || figure === 'lostWrites') causes.push(await testCauseOf(observed));
  return causes;
}

/** Precondition: the run does harm, and the entry points are compared. The texts include the defects. */
async function hasOneCause({ otherCauses }) {
  const causes = await otherCauses();
  if (causes.length === 0) return null;
  return causes.flatMap(({ entry, said, ofRun }) =>
    unless(said === ofRun, `${entry} says ${said}, and run ${ofRun}`),
  );
}

const upTo = (count) => Array.from({ length: count + 1 }, (_, index) => index);

function otherValuesOf({ name, value, onsetMs }, { lostWrites, prepared }) {
  const { redis, sentinels } = prepared.scenario.deployment;
  if (name in TIMERS) {
    const least = name.startsWith('down-after') ? 1000 : 1;
    return [Math.max(least, Math.round(value / 5)), least, 4 * value];
  }
  if (name === 'master-reboot-down-after-period') return [1000];
  if (name === 'appendonly') return ['yes'];
  if (name === 'appendfsync') return ['always'];
  if (name === 'quorum') return upTo(sentinels.length).slice(1);
  // To need a server that is down would only trade the loss for an outage.
  const wasOneDown = lostWrites().some(({ t, reason }) => t === onsetMs && reason === 'stale-server');
  if (name === 'min-replicas-to-write' || name === 'wait') return upTo(redis.length - (wasOneDown ? 2 : 1));
  throw new Error(`no other values of ${name}`);
}

/** True if the timer runs out again and again, in an outage without an end. */
function repeatsForEver(run, name) {
  const { isOpen, parts } = run.breakdown() ?? {};
  const last = isOpen && parts.toSorted((a, b) => a.spans.at(-1)[1] - b.spans.at(-1)[1]).at(-1);
  return name in TIMERS && last?.setting?.name === name && last.spans.length > 1;
}

/** The size of a part in a replay. If its timer repeats for ever in `run`, only an end of the outage lessens it. */
function downtimePartOf(run, condition, name) {
  if (repeatsForEver(run, name)) return (each) => (each.breakdown()?.isOpen ? Infinity : 0);
  return (each) =>
    repeatsForEver(each, name)
      ? Infinity
      : (each.breakdown()?.parts.find((part) => part.condition === condition)?.ms ?? 0);
}

/** The settings of the rows and of the Cause, each with the size of its own part in a run. */
function chargesOf({ run, advice, figure, screen }) {
  const isLoss = LOSS_FIGURES.includes(figure);
  const hasRows = rowOf(screen, isLoss ? 'Lost' : 'Downtime') !== '';
  const downtime = isLoss || advice.breakdown === null ? [] : mainPartsOf(advice.breakdown);
  const rows = (isLoss ? advice.losses : downtime)
    .filter(({ setting }) => hasRows && setting !== undefined)
    .map(({ setting, condition, onsetMs }) => ({
      ...setting,
      onsetMs,
      figure: isLoss ? figure : 'downtimeMs',
      partOf: (each) =>
        isLoss
          ? sum(lossPartsOf(each).map((part) => (Math.abs(part.onsetMs - onsetMs) < 2000 ? part.count : 0)))
          : downtimePartOf(run, condition, setting.name)(each),
    }));
  const main = figure === 'downtimeMs' ? mainPartOf(run.breakdown()).condition : '';
  const cited = settingsIn(causeOf(advice))
    .filter(({ name }) => !rows.some((row) => row.name === name))
    .map(({ name, value }) => ({
      name,
      value,
      figure,
      partOf: downtimePartOf(run, main, name),
    }));
  return [...rows, ...cited].map((each) => ({ ...each, name: each.name.toLowerCase() }));
}

/**
 * Precondition: a row or the Cause names a setting. Where two causes each suffice, the harm is the setting's own part.
 * A far lower timer shortens its own part even if it has never run out, so for that part it is lowered by a fifth at most.
 */
function blamesWhatMatters(observed) {
  const { args, run } = observed;
  const charges = chargesOf(observed);
  if (charges.length === 0) return null;
  return charges.flatMap((charge) => {
    const { name, value, figure, partOf } = charge;
    const totalOf = (each) => sizeOf(figuresOf(each)[figure]);
    const lessens = (harmOf) => (other) => {
      // A timer can be a small share of a long wait, so half of its own change is enough.
      const stepMs =
        name in TIMERS && figure === 'downtimeMs' ? Math.abs(value - other) * TIMERS[name] : Infinity;
      const margin = Number.isFinite(harmOf(run)) ? Math.min(harmOf(run) / 10, stepMs / 2) : 0;
      return harmOf(replayWithValue(args, name, other)) < harmOf(run) - margin;
    };
    const others = otherValuesOf(charge, run).filter((other) => String(other) !== String(value));
    const forPart = name in TIMERS ? [0.8, 0.95, 4].map((factor) => Math.floor(factor * value)) : others;
    return unless(
      others.some(lessens(totalOf)) || forPart.some(lessens(partOf)),
      `no other value of ${name} ${value} lessens the ${figure}`,
    );
  });
}

export const LAWS = {
  namesItsTimers,
  agreesWithEvents,
  addsUp,
  citesTruly,
  meetsTheStandard,
  namesItsEdit,
  omissionsAreTrue,
  storyHasItsEvents,
  hasOneCause,
  blamesWhatMatters,
};

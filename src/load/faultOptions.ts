/** Turns `--fault` options, such as `pause @master for 8s`, into the timeline of a scenario. */

import { namesInUse, placementOf } from '../domain/deployment/placement.ts';
import { EARLY_WRITES_FROM_US } from '../domain/metrics/earlierWrites.ts';
import { canEnd } from '../domain/scenario/actionSyntax.ts';
import { isEndedByStart } from '../domain/scenario/actionTable.ts';
import { completeEntry } from '../domain/scenario/faultSyntax.ts';
import { readInjectedEntry } from '../domain/scenario/injectedEntry.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Action, Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import { FAULT_WORD, shownFault } from '../domain/scenario/shownOptions.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../domain/scenario/timeSpans.ts';
import { isRedisWord } from '../domain/shown/commandSyntax.ts';
import { clientBesideMaster, failoverTestScenario } from '../simulation/run/failoverTest.ts';
import { type Diagnostic, isInputError, readOrError, unlessInputError } from '../util/parsing/diagnostic.ts';
import { fileStart, toInputError } from '../util/parsing/problems.ts';
import { parseDuration } from '../util/text/durations.ts';
import { capitalize } from '../util/text/format.ts';
import { shellCommand } from '../util/text/shellCommand.ts';
import { isShownValue, MASK, OMITTED } from '../util/text/shownWords.ts';
import { actionOf, FAULT_KINDS, readWords } from './faultText/actionForms.ts';
import { isEntryText, readEntryText } from './faultText/entryText.ts';
import { isMovingRole } from './faultText/faultTargets.ts';
import { rejectFault, withShortTimes } from './faultText/faultWords.ts';
import { nearbyForms } from './faultText/nearbyForms.ts';

/** An invalid time is reported when the fault is read. */
const startUsOf = (text: string): number =>
  parseDuration(/\bat:? +([^\s,}]+)/.exec(withShortTimes(text))?.[1] ?? '') ?? 0;

/** The restart gets an entry of its own, which the lab can move. A role cannot say what to start again. */
function withSeparateStart({ atUs, verb }: TimelineEntry): TimelineEntry[] {
  if (!isEndedByStart(verb.do) || !('target' in verb && 'forUs' in verb) || verb.target.some(isMovingRole))
    return [{ atUs, verb }];
  const { forUs, ...fault } = verb;
  return [
    { atUs, verb: fault as Action },
    { atUs: atUs + forUs!, verb: { do: 'start', target: verb.target } },
  ];
}

function assertCanEnd(value: Record<string, unknown>): void {
  for (const key of Object.keys(value)) {
    const action = actionOf(key);
    if (action !== undefined && !canEnd(action))
      rejectFault(`${key} takes no "for", because the simulation cannot undo it`, {
        expected: 'only "at TIME"; a further --fault can state what happens later',
      });
  }
}

function readEntries(
  text: string,
  { deployment, clients }: Scenario,
  firstActionUs: number,
): TimelineEntry[] {
  const names = { deployment, clients: clients.map(({ name }) => name) };
  const value = isEntryText(text) ? readEntryText(text) : readWords(text, deployment, firstActionUs);
  if ('for' in value) assertCanEnd(value);
  const entry = readInjectedEntry(value, names, '--fault');
  return isEntryText(text) ? [entry] : withSeparateStart(entry);
}

/** In a refused fault, any word may be a password. */
function knownWordsOfFault(text: string, targets: readonly string[]): string {
  const keywords = [...FAULT_KINDS, ...targets];
  return shownFault(text).replace(FAULT_WORD, (word) => {
    const bare = word.replace(/^["']|["':]$/g, '');
    const isKnown = bare === MASK || /^(?:at|for|from|to|on)$/.test(bare) || isRedisWord(bare);
    return isKnown || isShownValue(bare, keywords) ? word : OMITTED;
  });
}

/** An error gets the nearest form that can be read. */
function readFault(text: string, scenario: Scenario, firstActionUs: number): TimelineEntry[] {
  const read = readOrError(() => readEntries(text, scenario, firstActionUs));
  if (!isInputError(read)) return read;
  const { deployment } = scenario;
  const hosts = placementOf(deployment).hosts.map(({ name }) => name);
  const targets = [...new Set(['@master', '@replicas', '@sentinels', ...namesInUse(deployment), ...hosts])];
  // A form may have words of the text, so it is suggested only if it can be shown whole.
  const works = (form: string): boolean =>
    shownFault(form) === form && unlessInputError(() => readEntries(form, scenario, firstActionUs)) !== null;
  const hintFor = ({ code, found, hint }: Diagnostic): string => {
    if (code === 'unknown-target' && found.startsWith('site') && deployment.sites === undefined)
      return 'add sites, as with --change sites=2';
    const { corrections, examples } = nearbyForms(text, targets);
    const correction = corrections.find(works);
    if (correction !== undefined) return `write ${shellCommand([correction])}`;
    const example = examples.find(works);
    if (example === undefined) return hint;
    const form = `a form that works is ${shellCommand([example])}`;
    if (hint === '') return form;
    return hint.endsWith('?') ? `${hint} ${capitalize(form)}` : `${hint}; ${form}`;
  };
  // Further errors are mostly about the other words of the same mistake.
  const first = read.diagnostics[0]!;
  const shown = knownWordsOfFault(text, targets);
  throw toInputError([
    {
      ...first,
      at: fileStart(`--fault "${shown}"`),
      hint: hintFor(first),
      ...(first.code === 'unknown-target' && { expected: targets.join(', ') }),
    },
  ]);
}

/**
 * Adds the faults to the timeline, and lets the run go on until the cluster has had time to recover.
 * @throws InputError if a fault is invalid.
 */
export function withFaults(scenario: Scenario, faults: readonly string[]): Scenario {
  if (faults.length === 0) return scenario;
  const firstActionUs = Math.min(
    ...faults.map(startUsOf),
    ...scenario.timeline.slice(0, 1).map(({ atUs }) => atUs),
  );
  const added = faults.flatMap((text) => readFault(text, scenario, firstActionUs));
  const names = { deployment: scenario.deployment, clients: scenario.clients.map(({ name }) => name) };
  const length = extendedRunLength(scenario, (each) =>
    defaultDurationUs({ ...each, timeline: added }, 'failoverAndRepair'),
  );
  return {
    ...scenario,
    timeline: [
      ...scenario.timeline,
      ...added.flatMap((entry) => completeEntry(entry, [...scenario.timeline, ...added], names)),
    ].sort((a, b) => a.atUs - b.atUs),
    ...(hasDerivedDuration(scenario) || length.durationUs > scenario.durationUs ? asDerived(length) : length),
  };
}

/** Replaces the timeline of the built-in failover test by the faults. */
export function withOnlyFaults(test: Scenario, faults: readonly string[]): Scenario {
  const scenario = withFaults({ ...test, about: '', timeline: [], durationUs: 0 }, faults);
  const { clients, deployment, timeline } = scenario;
  const hasPartition = timeline.some(({ verb }) => verb.do === 'isolate' || verb.do.startsWith('cut'));
  const beside = (hasPartition ? failoverTestScenario(deployment).clients : []).map((client) =>
    clientBesideMaster(client, `${client.name}-beside-master`, deployment),
  );
  // The clients of `test` and the library start then too, so that one seed gives the same run in all.
  return {
    ...scenario,
    clients: [...clients, ...beside].map((each) => ({ ...each, fromUs: EARLY_WRITES_FROM_US })),
  };
}

/** The faults join the timeline of a scenario, and replace the failover test of a deployment. */
export function withFaultOptions(prepared: PreparedRun, faults: readonly string[]): PreparedRun {
  if (faults.length === 0) return prepared;
  const { scenario, isDeployment } = prepared;
  if (isDeployment)
    return {
      ...prepared,
      scenario: withOnlyFaults(scenario, faults),
      isDeployment: false,
      isDeploymentWithFaults: true,
    };
  return {
    ...prepared,
    scenario: withFaults(scenario, faults),
    ...(scenario.timeline.length === 0 && { hasOnlyFaultOptions: true }),
  };
}

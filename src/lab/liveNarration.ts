/** The steps of the sandbox: each action, each step of a failover once and with its messages, and each loss. */

import { timelineEntryText } from '../domain/runResult/actions/timelineEntryText.ts';
import type { Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import type { Step } from '../explain/explanation.ts';
import type { MessageTopic } from '../explain/trace/messageLabels.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { groupBy } from '../util/sorted.ts';
import { formatTimeRange, pluralize } from '../util/text/format.ts';
import type { MessageSelector } from './lessonSteps.ts';
import { settingChangedBy, settingTextAt } from './liveSettings.ts';
import type { NarrationStep } from './narration.ts';
import { explainDocument, narrationOf } from './simulatorApi.ts';

/** Every Sentinel takes these steps, by their protocol rule. The meters count those after the first. */
const STATE_BY_RULE: Readonly<Record<string, 'sdown' | 'odown'>> = {
  'S-SDOWN-5': 'sdown',
  'S-ODOWN-1': 'odown',
};

/** The messages of a step, by its protocol rule. `isOwn` keeps only those that the step's node sends. */
const MESSAGES_BY_RULE: Readonly<Record<string, { readonly topic: MessageTopic; readonly isOwn?: true }>> = {
  'S-SDOWN-5': { topic: 'is-master-down', isOwn: true },
  'S-ODOWN-1': { topic: 'is-master-down', isOwn: true },
  'S-START-3': { topic: 'vote', isOwn: true },
  'S-VOTE-2': { topic: 'vote' },
  'S-ELECT-2': { topic: 'vote', isOwn: true },
  'S-SELECT-3': { topic: 'vote', isOwn: true },
  'S-FSM-5': { topic: 'promotion' },
  'S-PERIOD-3': { topic: 'promotion', isOwn: true },
  'S-RECONF-3': { topic: 'REPLICAOF', isOwn: true },
  'S-HELLO-10': { topic: 'new-master' },
  'S-ROLE-5': { topic: 'REPLICAOF', isOwn: true },
  'R-PSYNC-1': { topic: 'PSYNC' },
};

/** Longer than the rounding of times, and shorter than the time between two events. */
const ROUNDING_MS = 0.05;
/** By then a command has reached the nodes that answer. */
const COMMAND_MS = 50;

/** True if a Sentinel has been in the step's state ever since an earlier step told of that state. */
function isRepeated({ sentinels }: Trace, master: string, { at, rule }: Step, all: readonly Step[]): boolean {
  const state = STATE_BY_RULE[rule ?? ''];
  if (state === undefined || at === null) return false;
  const earlier = all.filter((each) => each.rule === rule && each.at !== null && each.at < at);
  const toldAt = Math.max(...earlier.map((each) => each.at!));
  return Object.values(sentinels).some((histories) => {
    const track = histories[master]?.track ?? [];
    const first = track.findLastIndex(({ t }) => t <= toldAt + ROUNDING_MS);
    const since = first < 0 ? [] : track.slice(first).filter(({ t }) => t < at - ROUNDING_MS);
    return (
      since.length > 0 && since.every(({ snapshot }) => snapshot?.status === 'running' && snapshot[state])
    );
  });
}

function explainedSteps(trace: Trace, scenario: Scenario): NarrationStep[] {
  const { document, startMs } = trace;
  const settings = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };
  const explanation = explainDocument({ ...document, settings }, scenario.deployment);
  // A client's findings sum up the whole run, which has no end here.
  const isClient = (name: string | null): boolean => scenario.clients.some((client) => client.name === name);
  const all = explanation.findings.flatMap(({ steps }) => steps);
  const findings = explanation.findings
    .filter(({ subject }) => !isClient(subject))
    .map((finding) => ({
      ...finding,
      steps: finding.steps.filter(
        (step) => !isClient(step.node) && !isRepeated(trace, finding.subject, step, all),
      ),
    }));
  return narrationOf({ ...explanation, findings }, startMs, { scenario, actions: document.actions });
}

/** The further sentences of an instant that cite no protocol rule restate the first. */
function withoutRestatements({ t, sentences: [first, ...others] }: NarrationStep): NarrationStep {
  return { t, sentences: [first, ...others.filter(({ rule }) => rule !== null && rule !== first.rule)] };
}

function withArrows(step: NarrationStep, { sentinels }: Trace): NarrationStep {
  const arrows = step.sentences.flatMap(({ rule, node }): MessageSelector[] => {
    const messages = MESSAGES_BY_RULE[rule ?? ''];
    if (messages === undefined) return [];
    const { topic, isOwn } = messages;
    if (topic === 'new-master') return [{ topic, to: Object.keys(sentinels) }];
    return [isOwn && node !== null ? { topic, from: [node] } : { topic }];
  });
  return { ...step, arrows };
}

const stepOf = (t: number, text: string): NarrationStep => ({
  t,
  sentences: [{ node: null, text, because: '', rule: null }],
});

function entryStep(trace: Trace, { timeline }: Scenario, entry: TimelineEntry): NarrationStep {
  const t = entry.atUs / 1000;
  const setting = settingChangedBy(entry.verb);
  if (setting === undefined) return stepOf(t, `your action: ${timelineEntryText(entry)}`);
  const next = timeline.find(({ atUs, verb }) => atUs > entry.atUs && settingChangedBy(verb) === setting);
  const doneMs = Math.min(t + COMMAND_MS, (next?.atUs ?? Infinity) / 1000);
  const [before, after] = [t - ROUNDING_MS, doneMs].map((at) => settingTextAt(trace, setting, at));
  if (before === '') return stepOf(t, `no Sentinel is running, so ${setting.label} stays as it is`);
  if (after === '') return stepOf(t, `your action: ${timelineEntryText(entry)}`);
  if (before === after) return stepOf(t, `${setting.label} is still ${after}`);
  return stepOf(t, `${setting.label} is now ${after}; it was ${before}`);
}

function lossSteps({ losses }: Trace): NarrationStep[] {
  return [...groupBy(losses, ({ foundAt }) => foundAt!)].map(([t, periods]) => {
    const count = periods.reduce((sum, period) => sum + period.count, 0);
    const first = Math.min(...periods.map((period) => period.first));
    const last = Math.max(...periods.map((period) => period.last));
    const when = count === 1 ? '' : `, from ${formatTimeRange(first, last)}`;
    return stepOf(
      t,
      `the master lacks ${pluralize(count, 'acknowledged write')}${when}: ${count === 1 ? 'it is' : 'they are'} lost`,
    );
  });
}

export function liveNarrationOf(trace: Trace, scenario: Scenario): NarrationStep[] {
  const explained = explainedSteps(trace, scenario).map((step) =>
    withArrows(withoutRestatements(step), trace),
  );
  const isTold = (t: number): boolean => explained.some((step) => Math.abs(step.t - t) < ROUNDING_MS);
  const entries = scenario.timeline.filter(({ atUs }) => atUs <= scenario.durationUs && !isTold(atUs / 1000));
  const steps = [...explained, ...entries.map((entry) => entryStep(trace, scenario, entry))];
  for (const loss of lossSteps(trace)) {
    const index = steps.findIndex(({ t }) => Math.abs(t - loss.t) < ROUNDING_MS);
    if (index < 0) steps.push(loss);
    else steps[index] = { ...steps[index]!, sentences: [...steps[index]!.sentences, ...loss.sentences] };
  }
  return steps.sort((a, b) => a.t - b.t);
}

/** Parses and serializes the timeline of a scenario file. */

import { addError } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { validateYaml } from '../../util/parsing/validateYaml.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { actionSchemas, actionValue, readAction } from './actionSyntax.ts';
import {
  ACTION_NAMES,
  type ActionName,
  isActionName,
  isPodAction,
  type PodActionName,
} from './actionTable.ts';
import { checkEventName } from './eventMatchers.ts';
import { completeEntry, type FaultAlias, faultSchemas, faultValueOf, readFault } from './faultSyntax.ts';
import { FAULT_NAMES, isFaultName } from './faultTable.ts';
import { readDurationUs } from './networkConditions.ts';
import { actionDurationUs, type Scenario, type TimelineEntry } from './scenario.ts';
import type { ScenarioNames } from './targets.ts';

const TIME_KEYS = ['at', 'for', 'after', 'delay'];

/** Returns the name of the entry's action. Reports a missing, repeated or unknown action and returns null. */
function actionNameOf(entry: YamlNode, names: ScenarioNames): ActionName | FaultAlias | null {
  if (entry.kind !== 'mapping') {
    addError(names.problems, entry.at, 'a timeline entry must be a mapping', {
      shown: entry.kind === 'scalar' ? 'a text' : 'a list',
      expected: '{ at: 0s, kill: r1 }',
    });
    return null;
  }
  const keys = [...entry.entries.keys()].filter((key) => !TIME_KEYS.includes(key));
  const actionNames = keys.filter((key) => isActionName(key) || isFaultName(key));
  if (actionNames.length === 1) return actionNames[0]!;
  const [unknown] = keys;
  const known = [...new Set([...ACTION_NAMES, ...FAULT_NAMES])];
  const expected = `one of ${known.join(', ')}`;
  if (actionNames.length > 1) {
    addError(names.problems, entry.at, `the entry has more than one action: ${actionNames.join(', ')}`, {
      expected: 'one action per entry',
      hint: 'write one entry for each action, all with the same time',
    });
  } else if (unknown === undefined) {
    addError(names.problems, entry.at, 'the entry has no action', { expected });
  } else {
    addError(
      names.problems,
      entry.entries.get(unknown)!.keyAt,
      `unknown action ${shownValue(unknown, known)}`,
      {
        found: unknown,
        keywords: known,
        expected,
        hint: typoSuggestion(unknown, known),
      },
    );
  }
  return null;
}

const WITHOUT_PODS: Readonly<Record<PodActionName, string>> = {
  'crash-container': 'kill, then start',
  'delete-pod': 'stop, then start',
  drain: 'stop, then start, for the nodes of a host',
  rollout: 'rolling-restart',
};

function readAwaitedEvent(entry: YamlNode, names: ScenarioNames): Pick<TimelineEntry, 'after'> {
  const [event, delay] = [child(entry, 'after'), child(entry, 'delay')];
  if (event === undefined && delay !== undefined)
    addError(names.problems, delay.at, 'delay counts from an event, and the entry has none', {
      hint: 'add after: with an event such as +promoted-slave, or change at',
    });
  if (event?.kind !== 'scalar' || !checkEventName(event, names)) return {};
  return { after: { event: event.text, delayUs: readDurationUs(delay) ?? 0 } };
}

function readEntry(entry: YamlNode, names: ScenarioNames): TimelineEntry | null {
  const actionName = actionNameOf(entry, names);
  if (actionName === null) return null;
  const atUs = readDurationUs(child(entry, 'at')) ?? 0;
  if (!isActionName(actionName)) {
    if (validateYaml(faultSchemas()[actionName], entry, names.problems) === null) return null;
    const verb = readFault(actionName, entry, names);
    return verb && { atUs, verb, ...readAwaitedEvent(entry, names) };
  }
  if (isPodAction(actionName) && names.deployment.kubernetes === undefined) {
    addError(names.problems, entry.at, `${actionName} needs Kubernetes pods, and this deployment has none`, {
      hint: `use ${WITHOUT_PODS[actionName]}; or give Kubernetes manifests as the deployment`,
    });
    return null;
  }
  if (validateYaml(actionSchemas()[actionName], entry, names.problems) === null) return null;
  return { atUs, verb: readAction(actionName, entry, names), ...readAwaitedEvent(entry, names) };
}

/** Parses the timeline and sorts it by time. Entries with the same time keep their file order. */
export function readTimeline(node: YamlNode | undefined, names: ScenarioNames): readonly TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  for (const item of node?.kind === 'list' ? node.items : []) {
    const entry = readEntry(item, names);
    if (entry !== null) entries.push(entry);
  }
  return entries.sort((a, b) => a.atUs - b.atUs).flatMap((entry) => completeEntry(entry, entries, names));
}

/** Serializes a timeline entry for a scenario file. */
export function entryValue({ atUs, verb, after }: TimelineEntry): Record<string, unknown> {
  const forUs = actionDurationUs(verb);
  return {
    at: durationText(atUs),
    [verb.do]: actionValue(verb),
    ...(forUs === null ? {} : { for: durationText(forUs) }),
    ...(after && { after: after.event }),
    ...(after?.delayUs && { delay: durationText(after.delayUs) }),
  };
}

/** Serializes a timeline with the words of the guides, such as `crash` for `kill`. */
export function timelineValue(scenario: Scenario): Record<string, unknown>[] {
  return scenario.timeline.map((entry) => {
    const { at, [entry.verb.do]: value, ...rest } = entryValue(entry);
    return { at, ...(faultValueOf(entry.verb, scenario) ?? { [entry.verb.do]: value }), ...rest };
  });
}

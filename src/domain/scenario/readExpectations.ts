/**
 * Parses the expectations of a scenario file into {@link Expectation} values, each with a text for the
 * report.
 */

import { addError } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { validateYaml } from '../../util/parsing/validateYaml.ts';
import { child, childText, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { CHECK_NAMES, CHECK_STATEMENTS } from './checkNames.ts';
import { checkEventName, eventMatcherText, readEventMatcher } from './eventMatchers.ts';
import { type ExpectationName, expectationSchemas } from './expectationSchemas.ts';
import { readDurationUs } from './networkConditions.ts';
import type { Expectation } from './scenario.ts';
import { readNode, type ScenarioNames } from './targets.ts';
import { type ThresholdName, thresholdNamed } from './thresholdTable.ts';

function readFailover(value: YamlNode): Expectation {
  const flag = value.kind === 'scalar' ? value.text : childText(value, 'happens');
  const happens = flag !== 'false';
  const within = childText(value, 'within');
  const text = happens ? `failover${within === undefined ? '' : ` within ${within}`}` : 'no failover';
  return { kind: 'failover', text, withinUs: readDurationUs(child(value, 'within')), happens };
}

function boundsText(subject: string, value: YamlNode): string {
  const parts = [subject];
  const atMost = childText(value, 'atMost');
  const atLeast = childText(value, 'atLeast');
  if (atLeast !== undefined) parts.push(`at least ${atLeast}`);
  if (atMost !== undefined) parts.push(`at most ${atMost}`);
  return parts.join(' ');
}

function numberOrNull(text: string | undefined): number | null {
  return text === undefined ? null : Number(text);
}

function countBounds(value: YamlNode) {
  return {
    atMost: numberOrNull(childText(value, 'atMost')),
    atLeast: numberOrNull(childText(value, 'atLeast')),
  };
}

function timeBounds(value: YamlNode) {
  return {
    atMostUs: readDurationUs(child(value, 'atMost')),
    atLeastUs: readDurationUs(child(value, 'atLeast')),
  };
}

/** Returns the client's name, or null for all clients. Reports an unknown name and returns undefined. */
function readClient(value: YamlNode, names: ScenarioNames): string | null | undefined {
  const node = child(value, 'client');
  if (node?.kind !== 'scalar') return null;
  if (names.clients.includes(node.text)) return node.text;
  addError(names.problems, node.at, `unknown client ${node.text}`, {
    shown: node.text,
    expected: 'the name of a client',
    hint: typoSuggestion(node.text, names.clients),
  });
  return undefined;
}

const ofClient = (client: string | null) => (client === null ? '' : ` of ${client}`);

function readThreshold(kind: ThresholdName, value: YamlNode, names: ScenarioNames): Expectation | null {
  const { words, noun, bounds, takesClient, zeroText } = thresholdNamed(kind);
  const client = readClient(value, names);
  if (client === undefined) return null;
  const subject = `${words[0]}${ofClient(client)}`;
  const isZero = zeroText !== undefined && childText(value, 'atMost') === '0';
  const rangeText = isZero ? zeroText : boundsText(subject, value);
  const text = bounds === 'deadline' ? `${subject} within ${childText(value, 'within')}` : rangeText;
  const range = noun === null ? timeBounds : countBounds;
  const limits = bounds === 'deadline' ? { withinUs: readDurationUs(child(value, 'within')) } : range(value);
  return { kind, text, ...(takesClient && { client }), ...limits } as Expectation;
}

function readRefused(value: YamlNode, names: ScenarioNames): Expectation | null {
  const client = readClient(value, names);
  if (client === undefined) return null;
  const refusal = childText(value, 'kind')!;
  const text = boundsText(`${refusal}${ofClient(client)} for`, value);
  return { kind: 'refused', text, refusal, client, ...timeBounds(value) };
}

function readKeys(value: YamlNode, names: ScenarioNames): Expectation | null {
  const node = readNode(child(value, 'node')!, names, 'redis');
  if (node === null) return null;
  return { kind: 'keys', text: boundsText(`keys on ${node}`, value), node, ...countBounds(value) };
}

function readMaster(value: YamlNode, names: ScenarioNames): Expectation | null {
  const node = readNode(value, names, 'redis');
  return node === null ? null : { kind: 'master', text: `master ${node}`, node };
}

function readEvent(value: YamlNode, names: ScenarioNames): Expectation | null {
  const name = value.kind === 'scalar' ? value : child(value, 'name')!;
  if (name.kind !== 'scalar' || !checkEventName(name, names)) return null;
  const event = name.text;
  const at = child(value, 'node');
  const node = at === undefined ? null : readNode(at, names, 'any');
  const message = childText(value, 'message') ?? null;
  const happens = childText(value, 'happens') !== 'false';
  const text = `${happens ? 'event' : 'no event'} ${eventMatcherText({ event, node, message })}`;
  return { kind: 'event', text, event, node, message, happens };
}

function readElapsed(value: YamlNode, names: ScenarioNames): Expectation | null {
  const from = readEventMatcher(child(value, 'from')!, names);
  const to = readEventMatcher(child(value, 'to')!, names);
  if (from === null || to === null) return null;
  const text = boundsText(`from ${eventMatcherText(from)} to ${eventMatcherText(to)}`, value);
  return { kind: 'elapsed', text, from, to, ...timeBounds(value) };
}

function readCheck(value: YamlNode): Expectation {
  const name = CHECK_NAMES.find((each) => value.kind === 'scalar' && value.text === each)!;
  return { kind: 'check', text: CHECK_STATEMENTS[name], name };
}

function readKind(kind: ExpectationName, value: YamlNode, names: ScenarioNames): Expectation | null {
  switch (kind) {
    case 'failover':
      return readFailover(value);
    case 'refused':
      return readRefused(value, names);
    case 'keys':
      return readKeys(value, names);
    case 'master':
      return readMaster(value, names);
    case 'event':
      return readEvent(value, names);
    case 'elapsed':
      return readElapsed(value, names);
    case 'check':
      return readCheck(value);
    default:
      return readThreshold(kind, value, names);
  }
}

function readExpectation(item: YamlNode, names: ScenarioNames): Expectation | null {
  const keys = item.kind === 'mapping' ? [...item.entries.keys()] : [];
  const kind = keys.find((key): key is ExpectationName => Object.hasOwn(expectationSchemas(), key));
  if (kind !== undefined && item.kind === 'mapping') {
    if (validateYaml(expectationSchemas()[kind], item, names.problems) === null) return null;
    return readKind(kind, child(item, kind)!, names);
  }
  const kinds = Object.keys(expectationSchemas());
  const [key] = keys;
  const at = item.kind === 'mapping' && key !== undefined ? item.entries.get(key)!.keyAt : item.at;
  addError(
    names.problems,
    at,
    key === undefined ? 'the entry is not an expectation' : `unknown expectation ${shownValue(key, kinds)}`,
    {
      found: key ?? (item.kind === 'scalar' ? item.text : ''),
      keywords: kinds,
      expected: `one of ${kinds.join(', ')}`,
      hint: key === undefined ? '' : typoSuggestion(key, kinds),
    },
  );
  return null;
}

/** Parses the list under the `expect` key. */
export function readExpectations(node: YamlNode | undefined, names: ScenarioNames): readonly Expectation[] {
  const items = node?.kind === 'list' ? node.items : [];
  return items
    .map((item) => readExpectation(item, names))
    .filter((expectation): expectation is Expectation => expectation !== null);
}

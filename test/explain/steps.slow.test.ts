import { expect, test } from 'vitest';
import { ACTION_DESCRIPTIONS } from '../../src/domain/runResult/actions/actionDescriptions.ts';
import { meaningOf } from '../../src/domain/runResult/actions/classifyActions.ts';
import { actionSentence } from '../../src/domain/runResult/actions/timelineEntryText.ts';
import { actionStep } from '../../src/explain/downDetectionSteps.ts';
import { step, stepSentence } from '../../src/explain/explanation.ts';
import { decisiveSteps } from '../../src/explain/ranking.ts';

const ACTIONS = Object.entries(ACTION_DESCRIPTIONS)
  .flatMap(([name, { meanings }]) => meanings.map(({ when }) => ({ t: 0, do: name, args: [when ?? 'r1'] })))
  .flatMap((action) => [action, { ...action, pods: ['r1'] }]);

test('in the step of every action, the node is the subject of a verb or stands before a colon', () => {
  for (const action of ACTIONS)
    expect(stepSentence(actionStep(action, 'r1'))).toMatch(
      /^r1(: (its|the|network|one-way) | (?!its )[a-z]+s\b)/,
    );
});

test('the verb of every action agrees with the number of nodes', () => {
  for (const meaning of ACTIONS.map(meaningOf)) {
    expect(actionSentence(['a'], meaning)).toMatch(/^a(: | [a-z]+s\b)/);
    expect(actionSentence(['a', 'b'], meaning)).toMatch(/^a and b(: (?!its )| [a-z]+[^s ]\b)/);
  }
});

const decisiveTexts = (texts, rule) =>
  decisiveSteps({ steps: texts.map((text) => step(0, 's1', text, { rule, importance: 'high' })) }).map(
    ({ what }) => what,
  );

test('a summary has one of several failed elections, but the restart of each address', () => {
  const elections = ['loses the election after 10.3 s', 'loses the election after 10.2 s'];
  expect(decisiveTexts(elections, 'S-FSM-3')).toEqual([elections[0]]);
  const restarts = ['sees that 10.0.0.12 has restarted', 'sees that 10.0.0.13 has restarted'];
  expect(decisiveTexts([...restarts, ...restarts], null)).toEqual(restarts);
});

/** The picture of every step of the built-in course, as data. */

import { expect, test } from 'vitest';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { applyChanges } from '../../src/lab/changedRun.ts';
import { arrowsImpliedBy } from '../../src/lab/lessonArrows.ts';
import { conditionsOf } from '../../src/lab/lessonRun.ts';
import { timeSteps, withKeptArrows } from '../../src/lab/lessonSteps.ts';
import { trackEntryAt } from '../../src/lab/nodeViewModels.ts';
import { layOutArrows, overlap } from '../../src/lab/page/diagram/arrowLayout.ts';
import { layoutOf } from '../../src/lab/page/diagram/diagramLayout.ts';
import { MessageAnimator } from '../../src/lab/page/diagram/messageAnimation.ts';
import { covers, sideAreasOf } from '../../src/lab/page/diagram/partitionAreas.ts';
import { isParameterName, parameterChoices } from '../../src/lab/parameters.ts';
import { PLACEHOLDER, plainTextOf } from '../../src/lab/richText.ts';
import { heldConditionsOf } from '../../src/lab/runView.ts';
import { messageRoundsOf } from '../../src/lab/stepMessages.ts';
import { talliesAt } from '../../src/lab/tallies.ts';
import { shareOf } from '../support/share.ts';
import { course, textOf } from './builtInCourse.ts';

const REAL_TIME = {
  toScreen: (t) => t / 1000,
  fromScreen: (sec) => sec * 1000,
  previousStepTime: (t) => t - 1000,
};
const widthOf = (text) => text.length * 8;

/** The steps, by their number, that speak of a message in general or of its absence, as in "s2 and s3 cannot vote". */
const ONLY_MENTIONED = {
  'Who replaces a failed master?': ['3 vote'],
  'Is a quorum of 1 enough?': ['4 vote'],
  'Which replica is promoted?': ['6 vote'],
  'How do Sentinels share what they know?': ['7 hello'],
  'Does a full resync always finish?': ['6 snapshot'],
  'What does a one-second restart cost?': ['3 snapshot'],
};

function runOf(lesson) {
  const trace = recordTrace(lesson.prepared, lesson.seed);
  const held = heldConditionsOf(conditionsOf(lesson), trace.document, lesson.prepared.scenario);
  const steps = timeSteps(lesson.steps, trace.document, held).map((step) => ({ ...step, t: step.t + 0.02 }));
  return { trace, steps };
}

function layoutFor({ scenario }, { parts }, width) {
  const options = {
    maxScale: 1,
    hasArrows: true,
    hasFrames: parts.panels?.includes('hosts') ?? true,
    isShown: (name) => parts.nodes?.includes(name) ?? true,
  };
  return layoutOf(
    scenario,
    [width, Math.max(420, layoutOf(scenario, [width, 0], options).minHeightPx)],
    options,
  );
}

function isBeyondBoundary({ from, to, group }, point, areas) {
  const [own, other] = [from, to].map((name) => areas.findIndex(({ names }) => names.includes(name)));
  if (own < 0 || other < 0) return false;
  if (own === other) return own === 0 && group === 'heartbeats' && covers(areas[1], point);
  return own > 0 ? !covers(areas[own], point) : covers(areas[other], point);
}

test.each(course.filter(({ steps }) => steps))(
  '$title: each step draws the messages that it names, and none beyond a partition',
  (lesson) => {
    const { trace, steps } = runOf(lesson);
    const undrawn = [];
    for (const position of steps.keys()) {
      const step = withKeptArrows(steps, position);
      const rounds = messageRoundsOf(trace, step);
      expect.soft(rounds, `step ${position + 1}`).toHaveLength(step.arrows.length);
      const topics = rounds.flat().map(({ label }) => label.topic.replace('new-master', 'hello'));
      for (const { topic } of arrowsImpliedBy(step.goal ? '' : (step.text ?? '')))
        if (!topics.includes(topic)) undrawn.push(`${position + 1} ${topic}`);

      for (const width of [370, 880]) {
        const where = `step ${position + 1} at ${width} px`;
        const layout = layoutFor(lesson.prepared, step, width);
        const areasAt = (t) => sideAreasOf(trackEntryAt(trace.partitions, t).snapshot, layout);
        const arrows = layOutArrows(rounds, layout, areasAt(step.t), widthOf);
        const taken = [...layout.places.values()];
        for (const { message, route, labels, round } of arrows) {
          expect(labels[0].text, where).toBe(`${round + 1}. ${message.label.text}`);
          expect
            .soft(
              route.filter((point) => isBeyondBoundary(message, point, areasAt(step.t))),
              where,
            )
            .toEqual([]);
          expect
            .soft(
              labels.filter(({ box }) => taken.some((other) => other !== box && overlap(box, other))),
              where,
            )
            .toEqual([]);
          taken.push(...labels.map(({ box }) => box));
        }
        const animator = new MessageAnimator(trace, layout, REAL_TIME);
        for (let t = step.t; t > (steps[position - 1]?.t ?? step.t - 1); t -= 370) {
          const areas = areasAt(t);
          if (areas.length === 0) continue;
          expect(
            animator.dotsAt(t, 0.1).filter((dot) => isBeyondBoundary(dot, [dot.x, dot.y], areas)),
            where,
          ).toEqual([]);
        }
      }
    }
    expect(undrawn).toEqual(ONLY_MENTIONED[lesson.title] ?? []);
  },
);

test('a hello that a partition holds goes on from the boundary when it is delivered', () => {
  const lesson = course.find(({ title }) => title.includes('share what they know'));
  const trace = recordTrace(lesson.prepared, lesson.seed);
  const { labels, sentAt, arrivedAfter } = trace.messages;
  const row = labels.findIndex((label, each) => label?.topic === 'new-master' && arrivedAfter[each] > 2000);
  const animator = new MessageAnimator(trace, layoutFor(lesson.prepared, lesson, 880), REAL_TIME);
  const dotAfter = (ms) => animator.dotsAt(sentAt[row] + ms, 1).find((dot) => dot.row === row);
  const { x, y } = dotAfter(900);
  expect(dotAfter(1500)).toMatchObject({ x, y });
  expect(dotAfter(arrivedAfter[row])).toMatchObject({ x, y, text: 'hello: r2, epoch 1' });
  expect(dotAfter(arrivedAfter[row] + 400).x).toBeLessThan(x);
});

test.each([
  ['detect a crash at once', 2, /vote for me, epoch 1; not yet arrived/],
  ['share what they know', 1, /SENTINEL RESET; from an operator/],
  ['share what they know', 7, /r1: I am master; 2. REPLICAOF r2/],
  ['client find the new master', 5, /^(?:1\. write; r1: OK(?:; |$))+$/],
])('"%s", step %i, has the labels %s', (part, number, expected) => {
  const lesson = course.find(({ title }) => title.includes(part));
  const { trace, steps } = runOf(lesson);
  const step = steps[number - 1];
  const arrows = layOutArrows(
    messageRoundsOf(trace, step),
    layoutFor(lesson.prepared, step, 880),
    [],
    widthOf,
  );
  expect(arrows.flatMap(({ labels }) => labels.map(({ text }) => text)).join('; ')).toMatch(expected);
});

test('an election shows the count of its candidate, and vote requests lose their label once it has won', () => {
  const [lesson] = course;
  const { trace } = runOf(lesson);
  const [odown, elected] = ['+odown', '+elected-leader'].map((name) =>
    trace.document.events.find(({ event }) => event === name),
  );
  expect(odown.message).toContain(`#quorum ${talliesAt(trace, odown.t + 0.02)[0].count}/`);
  const animator = new MessageAnimator(trace, layoutFor(lesson.prepared, { parts: {} }, 880), REAL_TIME);
  const { labels, sentAt } = trace.messages;
  const isLabelled = (row) => animator.dotsAt(sentAt[row], 1).find((dot) => dot.row === row).text !== '';
  const firstVoteAfter = (t) => labels.findIndex((label, row) => label?.topic === 'vote' && sentAt[row] > t);
  expect([0, elected.t + 500].map(firstVoteAfter).map(isLabelled)).toEqual([true, false]);
});

test.each(course.filter(({ steps }) => steps))(
  '$title: with each offered value, a step draws all its arrows',
  (lesson) => {
    const names = [...plainTextOf(textOf(lesson)).matchAll(PLACEHOLDER)].map(([, name]) => name);
    const edits = [...new Set(names)]
      .filter(isParameterName)
      .flatMap((dial) =>
        parameterChoices(dial, lesson.prepared.scenario).map((value) => ({ kind: 'value', dial, value })),
      );
    for (const edit of shareOf(edits, 3)) {
      const { trace, steps } = runOf({ ...lesson, prepared: applyChanges(lesson.prepared, [edit]) });
      for (const position of steps.keys()) {
        const step = withKeptArrows(steps, position);
        const where = `${edit.dial} ${edit.value}, step ${position + 1}`;
        expect.soft(messageRoundsOf(trace, step).length > 0, where).toBe(step.arrows.length > 0);
      }
    }
  },
);

test.each([500, 1000, 2000, 3000, 5000, 10_000, 30_000])(
  'with a down-after of %i ms, ODOWN shows the reply that made the quorum',
  (value) => {
    const prepared = applyChanges(course[0].prepared, [{ kind: 'value', dial: 'down-after', value }]);
    const { trace, steps } = runOf({ ...course[0], prepared });
    const step = steps.find(({ at }) => at?.event === '+odown');
    const replies = messageRoundsOf(trace, step)
      .flat()
      .filter(({ state }) => state === 'answered');
    expect(replies.map(({ label }) => label.answer)).toContain('yes');
  },
);

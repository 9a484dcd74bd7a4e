import { expect, test } from 'vitest';
import { minimizeChanges, searchChanges, searchChangesSync } from '../../src/experiment/changeSearch.ts';

const missingOf = (needed) => (changes) => needed.filter((each) => !changes.includes(each)).length;
const byOutcome = (a, b) => a.outcome - b.outcome;
const isGoal = (missing) => missing === 0;

test('without a goal, all candidates are ranked, except those without an outcome', () => {
  const costs = { a: 3, b: null, c: 1 };
  const { found, ranked } = searchChangesSync(
    { candidates: () => [['a'], null, ['b'], ['c']], judge: ([name]) => costs[name], compare: byOutcome },
    { changes: [], outcome: 9 },
  );
  expect(found).toBeNull();
  expect(ranked.map(({ changes }) => changes)).toEqual([['c'], ['a']]);
});

test('a set that reaches the goal loses the changes that it does not need', async () => {
  const { found } = await searchChanges(
    {
      candidates: () => [['a'], ['a', 'b', 'c', 'd']],
      judge: async (each) => missingOf(['b', 'd'])(each),
      isGoal,
    },
    { changes: [], outcome: 2 },
  );
  expect(found.changes).toEqual(['b', 'd']);
});

test('the search goes on after a candidate that is not confirmed', () => {
  const { found } = searchChangesSync(
    {
      candidates: () => [['chance'], ['cure']],
      judge: () => 0,
      isGoal,
      confirm: ([name]) => name === 'cure',
    },
    { changes: [], outcome: 1 },
  );
  expect(found.changes).toEqual(['cure']);
});

test.each([true, false])('with isGreedy %s, the search continues from the best set', (isGreedy) => {
  const search = {
    candidates: ({ changes }) => ['x', 'a', 'b'].map((each) => [...changes, each]),
    judge: missingOf(['a', 'b']),
    compare: byOutcome,
    isGoal,
    isGreedy,
  };
  const start = { changes: [], outcome: 2 };
  expect(searchChangesSync(search, start).found).toBeNull();
  expect(searchChangesSync({ ...search, maxExpansions: 2 }, start).found.changes).toEqual(['a', 'b']);
});

test('a search that is over tries nothing more', () => {
  const judged = [];
  searchChangesSync(
    {
      candidates: () => [['a'], ['b']],
      judge: ([name]) => judged.push(name),
      isOver: () => judged.length > 0,
    },
    { changes: [], outcome: 0 },
  );
  expect(judged).toEqual(['a']);
});

test('of two changes that each suffice, the order decides which goes', async () => {
  const isEnough = (rest) => rest.length > 0;
  expect(await minimizeChanges(['a', 'b'], isEnough)).toEqual(['a']);
  expect(await minimizeChanges(['a', 'b'], isEnough, ['a', 'b'])).toEqual(['b']);
});

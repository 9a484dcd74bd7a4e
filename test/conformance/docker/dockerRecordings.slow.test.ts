/** The recordings of a real Docker. */
import { expect, test } from 'vitest';
import { FIXTURES, readFixture, unmatchedOf } from './dockerRecordings.ts';

test.each(FIXTURES)('some seed gives each recorded outcome of %s', async (file) => {
  const { project, recordings } = readFixture(file);
  expect(recordings).not.toEqual([]);
  expect(await unmatchedOf(project, recordings)).toEqual([]);
});

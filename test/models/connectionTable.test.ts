import { expect, test } from 'vitest';
import { DENSE_SLOTS } from '../../models/connectionSlots.ts';
import { createTable, deleteEntry, entriesOf, setEntry } from '../../models/connectionTable.ts';

test('closed connections take no slot beyond the dense ones, and the open ones keep their order', () => {
  const table = createTable<number>();
  const open = [7, DENSE_SLOTS + 3, DENSE_SLOTS + 900];
  for (let connection = 1; connection < DENSE_SLOTS + 1000; connection++) {
    setEntry(table, connection, connection);
    if (!open.includes(connection)) deleteEntry(table, connection);
  }
  expect(Object.keys(table.entries)).toHaveLength(DENSE_SLOTS + 2);
  expect(entriesOf(table)).toEqual(open);
});

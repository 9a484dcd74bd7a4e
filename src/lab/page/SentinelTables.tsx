/** The panels `selection` and `discovery`, which appear only where a lesson names them. */
import type { JSX } from 'preact';
import { discoveryTableAt, type SentinelTable, selectionTableAt } from '../sentinelTables.ts';
import { highlightedNames, visibleParts } from './lessonProgress.ts';
import { now } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { shownView } from './store.ts';

export function SentinelTables(): JSX.Element {
  const { panels = [] } = visibleParts.value;
  const { trace } = shownView.value!;
  return (
    <>
      {panels.includes('selection') && <Table table={selectionTableAt(trace, now.value)} />}
      {panels.includes('discovery') && <Table table={discoveryTableAt(trace, now.value)} />}
    </>
  );
}

function Table({ table }: { readonly table: SentinelTable | null }): JSX.Element | null {
  if (table === null) return null;
  const { caption, columns, rows } = table;
  return (
    <table class="sentinel-table">
      <caption>{shortenNames.value(caption)}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row[0]} data-named={highlightedNames.value.has(row[0])}>
            {columns.map((column, index) => (
              <td key={column}>{shortenNames.value(row[index] ?? '–')}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

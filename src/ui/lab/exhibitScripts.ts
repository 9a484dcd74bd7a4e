/** Exhibits as the scripts that the page loads: unlike data, those load from `file://` too. */
import { plainText } from '../../util/text/plainText.ts';
import type { LabInput, Listed, ListedKind } from './exhibit.ts';

/** The script that hands an exhibit to the page. */
export function exhibitScript(exhibit: LabInput): string {
  return `sentinelsimLab.exhibit(${JSON.stringify(plainText(exhibit))});\n`;
}

/** The script that tells the page what there is to choose from. */
export function listScript(all: readonly Listed[], kind: ListedKind): string {
  return `sentinelsimLab.list(${JSON.stringify(all)}, ${JSON.stringify(kind)});\n`;
}

/** Path → text, in place of the page's own file of that name. */
export type Scripts = ReadonlyMap<string, string>;

/** The first is shown at once; several are also in the page's list, in place of the lessons. */
export function scriptsOf(exhibits: readonly LabInput[]): Scripts {
  const [first] = exhibits;
  if (first === undefined) return new Map();
  const start = ['start.js', exhibitScript(first)] as const;
  if (exhibits.length === 1) return new Map([start]);
  const files = exhibits.map((exhibit, place) => ({ exhibit, file: `runs/${place + 1}.js` }));
  const list = files.map(({ exhibit: { title }, file }): Listed => ({ title, file }));
  return new Map([
    start,
    ['lessons.js', listScript(list, 'Run')],
    ...files.map(({ exhibit, file }) => [file, exhibitScript(exhibit)] as const),
  ]);
}

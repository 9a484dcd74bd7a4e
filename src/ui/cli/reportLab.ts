/**
 * Builds the links from an HTML study report to the lab, which is either hosted elsewhere or embedded in the
 * report.
 */
import { readFileSync } from 'node:fs';
import type { Answer } from '../../analysis/study/answer.ts';
import type { Markup } from '../../util/html/markup.ts';
import { scriptsOf } from '../lab/exhibitScripts.ts';
import { linkText } from '../lab/link.ts';
import { labWithin, runLink } from '../report/labWithin.ts';
import { worstExhibits } from './foundExhibits.ts';

interface LabLinks {
  /** Maps a run's scenario file to the URL that opens it in the lab. */
  readonly links: ReadonlyMap<string, string>;
  readonly lab: Markup | null;
}

/** Links to the lab hosted at `labUrl`. Each link encodes its whole run. */
export async function linkedTo(answer: Answer, labUrl: string): Promise<LabLinks> {
  const links = new Map<string, string>();
  for (const [file, input] of worstExhibits(answer)) links.set(file, labUrl + (await linkText(input)));
  return { links, lab: null };
}

/** The lab files to embed: the page and the scripts that it may load on demand. Lessons are left out. */
const EMBEDDED_FILES = ['index.html', 'libraries.js', 'typed.js', 'rules.js', 'files.js'];

/** Embeds the lab in the report and links to it. `labFolder` holds the built lab. */
export function within(answer: Answer, labFolder: URL): LabLinks {
  const inputs = worstExhibits(answer);
  if (inputs.size === 0) return { links: new Map(), lab: null };
  const files = EMBEDDED_FILES.map((name) => [name, readFileSync(new URL(name, labFolder), 'utf8')] as const);
  const links = new Map([...inputs.keys()].map((file, index) => [file, runLink(index + 1)]));
  return {
    links,
    lab: labWithin(new Map([...files, ['lessons.js', ''], ...scriptsOf([...inputs.values()])])),
  };
}

/** How the runs that a report mentions open in the lab. */
import { readFileSync } from 'node:fs';
import type { Answer } from '../../analysis/study/answer.ts';
import type { Markup } from '../../util/html/markup.ts';
import { scriptsOf } from '../lab/exhibitScripts.ts';
import { linkText } from '../lab/link.ts';
import { labWithin, runLink } from '../report/labWithin.ts';
import { worstExhibits } from './foundExhibits.ts';

interface Opening {
  /** The file of a run → where a browser shows it. */
  readonly links: ReadonlyMap<string, string>;
  readonly lab: Markup | null;
}

/** Each link holds all of its run. */
export async function linkedTo(answer: Answer, site: string): Promise<Opening> {
  const links = new Map<string, string>();
  for (const [file, exhibit] of worstExhibits(answer)) links.set(file, site + (await linkText(exhibit)));
  return { links, lab: null };
}

/** The page, and what runs and readers of it may ask for; the lessons stay away. */
const FILES = ['index.html', 'libraries.js', 'typed.js', 'rules.js', 'files.js'];

/** `pages` is the folder of the built lab. */
export function within(answer: Answer, pages: URL): Opening {
  const exhibits = worstExhibits(answer);
  if (exhibits.size === 0) return { links: new Map(), lab: null };
  const files = FILES.map((name) => [name, readFileSync(new URL(name, pages), 'utf8')] as const);
  const links = new Map([...exhibits.keys()].map((file, place) => [file, runLink(place + 1)]));
  return {
    links,
    lab: labWithin(new Map([...files, ['lessons.js', ''], ...scriptsOf([...exhibits.values()])])),
  };
}

/**
 * Builds the links from an HTML study report to the lab, which is either hosted elsewhere or embedded in the
 * report.
 */
import { readFileSync } from 'node:fs';
import type { Markup } from '../../util/html/markup.ts';
import type { Answer } from '../explore/studyResult.ts';
import { embedLab, runLink } from './embeddedLab.ts';
import { inputScriptsOf, scriptsNeededBy } from './inputScripts.ts';
import { worstRunInputs } from './openInLab.ts';
import { encodeShareLink } from './shareLink.ts';

interface LabLinks {
  /** Maps a run's scenario file to the URL that opens it in the lab. */
  readonly links: ReadonlyMap<string, string>;
  readonly lab: Markup | null;
}

/** Links to the lab hosted at `labUrl`. Each link encodes its whole run. */
export async function hostedLabLinks(answer: Answer, labUrl: string): Promise<LabLinks> {
  const links = new Map<string, string>();
  for (const [file, input] of worstRunInputs(answer))
    links.set(file, labUrl + (await encodeShareLink(input)));
  return { links, lab: null };
}

/** Embeds the lab, without its lessons, in the report and links to it. `labFolder` holds the built lab. */
export function embeddedLabLinks(answer: Answer, labFolder: URL): LabLinks {
  const inputs = worstRunInputs(answer);
  if (inputs.size === 0) return { links: new Map(), lab: null };
  const files = ['index.html', ...scriptsNeededBy([...inputs.values()])].map(
    (name) => [name, readFileSync(new URL(name, labFolder), 'utf8')] as const,
  );
  const links = new Map([...inputs.keys()].map((file, index) => [file, runLink(index + 1)]));
  return {
    links,
    lab: embedLab(new Map([...files, ['lessons.js', ''], ...inputScriptsOf([...inputs.values()])])),
  };
}

/**
 * Builds the links from an HTML report to the lab, which is either hosted elsewhere or embedded in the
 * report.
 */

import type { Markup } from '../../util/html/markup.ts';
import { inputScriptsOf, scriptsNeededBy } from '../inputScripts.ts';
import type { PageInput } from '../labInput.ts';
import { encodeShareLink } from '../shareLink.ts';
import { embedLab, runLink } from './embeddedLab.ts';
import { readLabFile, readStandalonePage } from './labFiles.ts';

interface LabLinks {
  /** Maps a run's scenario file to the URL that opens it in the lab. */
  readonly links: ReadonlyMap<string, string>;
  readonly lab: Markup | null;
}

/** Links to the lab hosted at `labUrl`. Each link encodes its whole run. */
export async function hostedLabLinks(
  inputs: ReadonlyMap<string, PageInput>,
  labUrl: string,
): Promise<LabLinks> {
  const links = new Map<string, string>();
  for (const [file, input] of inputs) links.set(file, labUrl + (await encodeShareLink(input)));
  return { links, lab: null };
}

/** Embeds the lab, without its lessons, in the report and links to it. `labFolder` holds the built lab. */
export function embeddedLabLinks(inputs: ReadonlyMap<string, PageInput>, labFolder: URL): LabLinks {
  if (inputs.size === 0) return { links: new Map(), lab: null };
  const files = scriptsNeededBy([...inputs.values()]).map(
    (name) => [name, readLabFile(labFolder, name)] as const,
  );
  const links = new Map([...inputs.keys()].map((file, index) => [file, runLink(index + 1)]));
  return {
    links,
    lab: embedLab(
      new Map([
        ['index.html', readStandalonePage(labFolder)],
        ...files,
        ['lessons.js', ''],
        ...inputScriptsOf([...inputs.values()]),
      ]),
    ),
  };
}

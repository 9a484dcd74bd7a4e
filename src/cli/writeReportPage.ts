/** Writes the page of `--html`. It is meant to be shared, so it names no folder of the author's machine. */
import { dirname, isAbsolute, join, sep } from 'node:path';
import { writeOutput } from '../util/files/outputFiles.ts';
import { html } from '../util/html/markup.ts';
import { withExampleNames } from '../util/text/exampleNames.ts';

/** The absolute paths in `request` become relative to the working folder if they are in it, and else to their own. */
export function writeReportPage(page: string, request: object): void {
  const workingFolder = join(process.cwd(), sep);
  const folders = Object.values({ ...request, html: null })
    .flat()
    .flatMap((path: unknown) =>
      typeof path === 'string' &&
      isAbsolute(path) &&
      (workingFolder === sep || !path.startsWith(workingFolder))
        ? join(dirname(path), sep)
        : [],
    );
  const sources = [workingFolder, ...folders]
    .filter((folder) => dirname(folder) !== folder)
    .sort((a, b) => b.length - a.length)
    .map((folder) => html`${folder}`.markup.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`(?<![\\w./:<-])(?:${sources.join('|')})`, 'g');
  // The embedded lab follows the report, and its paths are those of the simulated servers.
  const shared = page.replace(/^.*?<\/main>/s, (report) => withExampleNames(report).replace(pattern, ''));
  writeOutput('--html', shared);
}

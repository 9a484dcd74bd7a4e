/**
 * Embeds the lab in an HTML report, so that its runs can be viewed wherever the file is sent. The lab stays
 * compressed until a link opens it.
 */
import { gzipSync } from 'node:zlib';
import { html, type Markup } from '../../util/html/markup.ts';

/** Link to an embedded run. Runs are numbered from 1. */
export const runLink = (runNumber: number) => `#lab=${runNumber}`;

/**
 * Script that replaces the report with the lab in the same document; the browser's Back button restores the
 * report. Every address of the lab begins with `#lab=` or `#run=`.
 */
const LOADER_SCRIPT = `{
  const asked = () => /^#(?:run|lab)=/.test(location.hash);
  addEventListener('hashchange', () => asked() && location.reload());
  if (asked()) {
    document.body.hidden = true;
    const packed = Uint8Array.from(atob(document.getElementById('lab').text), (letter) => letter.charCodeAt(0));
    const files = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    new Response(files).json().then((scripts) => {
      globalThis.sentinelsimScripts = scripts;
      document.open();
      document.write(scripts['index.html']);
      document.close();
      addEventListener('hashchange', () => asked() || location.reload());
    });
  }
}`;

const NOTICES = /<script type="text\/plain" id="third-party-notices">.*?<\/script>/s;

/** Returns the markup that embeds the lab. `files` maps the names of the lab's files to their contents. */
export function embedLab(files: ReadonlyMap<string, string>): Markup {
  const packed = gzipSync(JSON.stringify(Object.fromEntries(files)), { level: 9 }).toString('base64');
  // Repeated outside the compressed files, where people and licence scanners can read them.
  const [notices = ''] = NOTICES.exec(files.get('index.html') ?? '') ?? [];
  return html`<script type="text/plain" id="lab">${packed}</script>
<script>${{ markup: LOADER_SCRIPT }}</script>
${{ markup: notices }}
`;
}

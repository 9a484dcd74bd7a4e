/** The lab inside of a report, so that its runs can be seen wherever the report goes: packed, until a link asks for one. */
import { gzipSync } from 'node:zlib';
import { html, type Markup } from '../../util/html/markup.ts';

/** What such a link leads to, from 1 on. */
export const runLink = (place: number) => `#lab=${place}`;

/**
 * The lab takes the place of the report, in the same file, and Back brings the report again. A link that the lab itself gives out
 * (`#run=`) leads here as well.
 */
const OPENING = `{
  const asked = () => /^#(?:run=|lab=(\\d+))/.exec(location.hash);
  addEventListener('hashchange', () => asked() && location.reload());
  if (asked()) {
    document.body.hidden = true;
    const packed = Uint8Array.from(atob(document.getElementById('lab').text), (letter) => letter.charCodeAt(0));
    const files = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    new Response(files).json().then((scripts) => {
      scripts['start.js'] = scripts['runs/' + asked()[1] + '.js'] ?? scripts['start.js'];
      globalThis.sentinelsimScripts = scripts;
      document.open();
      document.write(scripts['index.html']);
      document.close();
      addEventListener('hashchange', () => location.reload());
    });
  }
}`;

/** `files` are those of the lab's page, by their names. */
export function labWithin(files: ReadonlyMap<string, string>): Markup {
  const packed = gzipSync(JSON.stringify(Object.fromEntries(files)), { level: 9 }).toString('base64');
  return html`<script type="text/plain" id="lab">${packed}</script>
<script>${{ markup: OPENING }}</script>
`;
}

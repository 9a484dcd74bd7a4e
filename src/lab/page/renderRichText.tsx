import { type ComponentChildren, h } from 'preact';
import { plainTextOf, type RichText, TAGS } from '../richText.ts';

/** Tags and addresses are checked here, because a share link can hold any. `renderText` gets the text outside code and links. */
export function renderRichText(
  text: RichText,
  renderText: (text: string) => ComponentChildren = (plain) => plain,
): ComponentChildren {
  if (typeof text === 'string') return renderText(text);
  if (!('tag' in text)) return text.map((each) => renderRichText(each, renderText));
  const { tag, content, href = '', start } = text;
  if (tag === 'code' || tag === 'pre') return h(tag, null, plainTextOf(content));
  if (tag === 'a' && /^https?:\/\//i.test(href))
    return (
      <a href={href} target="_blank" rel="noreferrer">
        {renderRichText(content)}
      </a>
    );
  const children = renderRichText(content, renderText);
  return tag === 'a' || !TAGS.includes(tag) ? children : h(tag as 'ol', { start }, children);
}

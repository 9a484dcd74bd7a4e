/** Texts inside of what other programs read: XML, and commands of a GitHub workflow. */

export function xml(text: string): string {
  const marks: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return text.replace(/[&<>"]/g, (mark) => marks[mark]!);
}

/** The text of a message, or of a property of a workflow command. */
function escaped(text: string, isProperty: boolean): string {
  const message = text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
  return isProperty ? message.replaceAll(':', '%3A').replaceAll(',', '%2C') : message;
}

/** `::error file=a.yml,line=1,title=...::text` */
export function annotation(
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string | number>>,
  text: string,
): string {
  const written = Object.entries(properties).map(
    ([name, value]) => `${name}=${escaped(String(value), true)}`,
  );
  return `::${level} ${written.join(',')}::${escaped(text, false)}`;
}

/** Escapes text for XML and for GitHub Actions workflow commands. */

export function escapeXml(text: string): string {
  const entities: Readonly<Record<string, string>> = {
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '"': '&quot;',
  };
  return text.replace(/[&<>"]/g, (char) => entities[char]!);
}

/** Escapes the message or a property value of a workflow command. */
function escapeWorkflowText(text: string, isProperty: boolean): string {
  const message = text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
  return isProperty ? message.replaceAll(':', '%3A').replaceAll(',', '%2C') : message;
}

/** Formats a GitHub Actions annotation: `::error file=a.yml,line=1,title=...::text`. */
export function formatGitHubAnnotation(
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string | number>>,
  text: string,
): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `${name}=${escapeWorkflowText(String(value), true)}`,
  );
  return `::${level} ${pairs.join(',')}::${escapeWorkflowText(text, false)}`;
}

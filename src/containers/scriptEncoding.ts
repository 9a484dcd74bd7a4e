/** How a script was saved, if that keeps the kernel or a shell from reading it as it looks. */

/** Names the encoding or the line ends. Null for plain text with LF line ends. */
export function describeScriptEncoding(text: string): string | null {
  if (/^(?:\udcff\udcfe|\udcfe\udcff|\0?#\0!)/.test(text)) return 'it is saved as UTF-16';
  if (text.startsWith('\uFEFF')) return 'it starts with a byte order mark';
  if (text.includes('\r\n')) return 'its lines end in \\r\\n';
  return /^[^\n]*\r./.test(text) ? 'its lines end in \\r alone' : null;
}

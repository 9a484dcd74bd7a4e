/** Hands files and links to the user. */
import type { PageInput } from '../labInput.ts';
import { encodeShareLink } from '../shareLink.ts';

/** Puts the link in the address bar and, if the browser allows it, on the clipboard. Returns what to tell the user. */
export async function copyShareLink(input: PageInput): Promise<string> {
  history.replaceState(history.state, '', await encodeShareLink(input));
  try {
    await navigator.clipboard.writeText(location.href);
    return 'Copied';
  } catch {
    return 'Copy it from the address bar';
  }
}

export function download(text: string, type: string, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

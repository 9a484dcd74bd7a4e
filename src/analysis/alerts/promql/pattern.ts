/** Regular expressions as Prometheus reads them (RE2): the whole text has to match. */
export function anchoredPattern(text: string): RegExp | null {
  const [flags = '', letters = ''] = /^\(\?([is]+)\)/.exec(text) ?? [];
  const plain = text.slice(flags.length).replaceAll('(?P<', '(?<');
  try {
    return new RegExp(`^(?:${plain})$`, letters.includes('i') ? 'isu' : 'su');
  } catch {
    return null;
  }
}

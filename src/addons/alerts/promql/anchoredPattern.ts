/**
 * Compiles a Prometheus (RE2) regular expression, which must match the whole text. Null if it cannot be
 * compiled.
 */
export function anchoredPattern(text: string): RegExp | null {
  const [flags = '', letters = ''] = /^\(\?([is]+)\)/.exec(text) ?? [];
  const plain = text.slice(flags.length).replaceAll('(?P<', '(?<');
  try {
    return new RegExp(`^(?:${plain})$`, letters.includes('i') ? 'isu' : 'su');
  } catch {
    return null;
  }
}

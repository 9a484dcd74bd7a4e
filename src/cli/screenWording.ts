/** Plainer wordings, for the terminal, of sentences that also stand in JSON, where they must not change. */

const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  [/(?<=downtime )(\d[\d.]*) → \1 s\b/g, 'stays at $1 s'],
  [/(?<=lost writes )(\d[\d,]*) → \1(?!,?\d)/g, 'stay at $1'],
  [/\bfailed test steps (?=\d)/g, 'failed checks '],
  [/, with a restart after (?=\d)/g, ' and restarts after '],
  [/: (\d[\d. a-z]* after the fault ended,)/g, ': even $1'],
  [/(?<=sentinelsim test fails \()host-down of/g, 'loss of the host of'],
  [/\bdiscards the last copy in /g, 'discards the last copy of them in '],
];

export const forScreen = (text: string): string =>
  REWORDINGS.reduce((result, [pattern, wording]) => result.replace(pattern, wording), text);

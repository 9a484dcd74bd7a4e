/** The schema or the first event comes within this many characters. */
const HEAD_LENGTH = 262_144;
const RUN_RESULT = /"(?:schema"\s*:\s*"sentinelsim\/|events"\s*:\s*\[\s*\{\s*"(?:t|node|event)")/;

export function isRunResultText(text: string): boolean {
  return /^\s*[[{]/.test(text) && RUN_RESULT.test(text.slice(0, HEAD_LENGTH));
}

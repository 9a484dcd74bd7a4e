/** A browser cannot run git. */
export function loadFromCommit(): never {
  throw new Error('error: this scenario refers to a git commit\n  Open it with sentinelsim lab FILE.');
}

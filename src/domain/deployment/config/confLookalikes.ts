/** Warns of configuration that Redis accepts, but reads differently from how an editor shows it. */
import { findLookalike } from '../../../util/parsing/lookalikes.ts';
import { type Problems, warnOfLookalike } from '../../../util/parsing/problems.ts';
import type { ConfLine } from './confFile.ts';

/** Warns of the first word of each line that has an invisible or lookalike character. */
export function warnOfLookalikeWords(lines: readonly ConfLine[], problems: Problems): void {
  for (const { at, text, words } of lines) {
    // A character that is written as an escape, such as "\x01", is intended.
    if (findLookalike(text) === null) continue;
    words.some(({ text: word, column }, index) =>
      warnOfLookalike(
        problems,
        { ...at, column },
        word,
        index === 0 ? 'the directive' : 'this value',
        'Redis',
      ),
    );
  }
}

/** Joins a log line that a terminal or an editor has wrapped. */

import { isComplete } from '../../../domain/runResult/cutEvents.ts';
import type { BufferedLine } from './lineBuffer.ts';
import type { LogLine } from './logLine.ts';
import { classifyPastedLine } from './pastedText.ts';
import { parseSentinelLine } from './sentinelLines.ts';
import { parseServerLine } from './serverLines.ts';

export interface WrappedLine {
  readonly line: BufferedLine;
  /** Its length in the file. */
  readonly length: number;
  /** The following lines, which have not completed it yet. */
  pieces: LogLine[];
}

const MAX_PIECES = 4;
/** A shorter line is not wrapped. */
const MIN_WRAP_COLUMN = 60;

function isWholeMessage(text: string): boolean {
  const event = parseSentinelLine(text) ?? parseServerLine({ role: '?', text });
  if (event === null) return !/^[0-9a-f]{40}|^Sentinel ID|^Connecting to|^Next fail/.test(text);
  return event === 'quiet' || isComplete(event);
}

/** Takes a line without a timestamp for a piece of the previous one, if that lacks its end. */
export function continueLine(wrapped: WrappedLine, piece: LogLine): boolean {
  const { line, length, pieces } = wrapped;
  if (pieces.length === MAX_PIECES || length + piece.text.length < MIN_WRAP_COLUMN) return false;
  if (isWholeMessage(line.text)) {
    // Only the end of a port or of an ID can follow a message that has all its fields.
    const isEnd = /^[0-9a-f]+$/.test(piece.text) && / (?:\d{4,5}|[0-9a-f]{40})$/.test(line.text + piece.text);
    if (isEnd) line.text += piece.text;
    return isEnd;
  }
  if (['gap', 'divider'].includes(classifyPastedLine(piece.text).kind)) return false;
  pieces.push(piece);
  // A terminal breaks a line anywhere, and an editor at a space.
  const texts = pieces.reduce(
    (starts, { text }) => starts.flatMap((start) => [start + text, `${start} ${text}`]),
    [line.text],
  );
  const whole = texts.find((text) => isWholeMessage(text) && isLikeOneMessage(text));
  if (whole !== undefined) {
    line.text = whole;
    wrapped.pieces = [];
  }
  return true;
}

/** Prose after a line that is cut off must not turn it into a text that no rule knows. */
function isLikeOneMessage(text: string): boolean {
  return (parseSentinelLine(text) ?? parseServerLine({ role: '?', text })) !== null;
}

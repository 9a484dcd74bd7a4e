/** Tells a log from the other kinds of input. */
import { scanLog } from './scanLog.ts';

/** Whether the text, or its beginning, has a line that Redis or Sentinel wrote. */
export function looksLikeLog(text: string): boolean {
  return scanLog({ path: '', text }).isLog;
}

import type { Request } from '../../commands.ts';
import { flagsOfWords } from './commandChecks.ts';
import { type CommandFlags, flagsOfKind } from './commandTable.ts';

export function flagsOf(request: Request): CommandFlags {
  return request.kind === 'UNKNOWN' ? flagsOfWords(request.words) : flagsOfKind(request.kind);
}

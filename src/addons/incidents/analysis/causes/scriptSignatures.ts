/** The signatures of Lua scripts that block a server, and of Sentinel's scripts that fail. */
import { busyScript, scriptFailed } from '../../../../domain/causes/processCauses.ts';
import { linesMatching, type NodeLog } from './nodeLogs.ts';
import { anyLine, type Signature, type SignatureMatch } from './signature.ts';

/** Sentinel's child process exits with this code if it cannot execute the script. */
const EXEC_FAILED = / 0 2$/;

function findFailedScripts(log: NodeLog): SignatureMatch[] {
  const lines = linesMatching(log, /^-script-(?:error|timeout) /);
  if (lines.length === 0) return [];
  const follows =
    'Exit code 2 also means that the script could not start, as without a valid #! line or with CRLF line ends';
  return [lines.some(({ text }) => EXEC_FAILED.test(text)) ? { lines, follows } : { lines }];
}

export const SCRIPT_SIGNATURES: readonly Signature[] = [
  { cause: busyScript, shows: '`Slow script detected`', find: anyLine(/^(?:Lua s|S)low script detected/) },
  {
    cause: scriptFailed,
    isMinor: true,
    shows: '`-script-error` or `-script-timeout`',
    find: findFailedScripts,
  },
];

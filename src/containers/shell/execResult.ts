import type { ExecResult } from 'just-bash/browser';

export function execResult(stdout = '', exitCode = 0, stderr = ''): ExecResult {
  return { stdout, stderr, exitCode };
}

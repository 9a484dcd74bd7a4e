export interface ExecResult {
  stdout: string;
  stderr: string;
  exitCode: number;
}

export function execResult(stdout = '', exitCode = 0, stderr = ''): ExecResult {
  return { stdout, stderr, exitCode };
}

/** Finds the failed connections in pasted output of nc and telnet. */
import type { FailedProbe } from '../../domain/liveState/liveState.ts';

const COMMAND = /(?:^|[$#%>] |-- )(?:nc|ncat|netcat|telnet) (?:-\w+ (?:\d+ )?){0,4}([\w.-]+) (\d{2,5})$/;
const ENDPOINT = /^nc: connectx? to ([\w.-]+) (?:\(\S+\) )?port (\d+)/;
const FAILURE =
  /^(?:nc|ncat|telnet): .*?(Connection refused|No route to host|timed out|Network is unreachable)/i;
/** The tools print their version or "Trying" before the result. */
const MAX_LINES_TO_RESULT = 3;

export class ProbeReader {
  readonly failures: FailedProbe[] = [];
  private command: Omit<FailedProbe, 'reason'> | null = null;

  /** Whether the line is the failure of a probe whose address is known. */
  read(text: string, file: string, line: number): boolean {
    const [, host, port] = COMMAND.exec(text) ?? ENDPOINT.exec(text) ?? [];
    if (host !== undefined) this.command = { address: `${host}:${port}`, file, line };
    const { command } = this;
    if (command?.file !== file || line - command.line > MAX_LINES_TO_RESULT) return false;
    const reason = FAILURE.exec(text)?.[1];
    if (reason === undefined) return false;
    this.failures.push({ address: command.address, reason, file, line });
    return true;
  }
}

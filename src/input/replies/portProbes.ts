/** Finds the failed connections in pasted output of nc and telnet. */
import type { FailedProbe } from '../../domain/liveState/liveState.ts';

const COMMAND = /(?:^|[$#%>] |-- )(?:nc|ncat|netcat|telnet) (?:-\w+ (?:\d+ )?){0,4}([\w.-]+) (\d{2,5})$/;
const ENDPOINT = /^(?:nc: connectx?|Connection) to ([\w.-]+) (?:\(\S+\) )?(?:port )?(\d+)/;
const FAILURE =
  /^(?:nc|ncat|telnet): .*?(Connection refused|No route to host|timed out|Network is unreachable)/i;
const SUCCESS = /succeeded!$|^(?:Ncat: )?Connected to | open$/;
/** The tools print their version or "Trying" before the result. */
const MAX_LINES_TO_RESULT = 3;

const isSentinel = (address: string): boolean => /:26\d{3}$/.test(address);

export class ProbeReader {
  private readonly failed: FailedProbe[] = [];
  private readonly reached: string[] = [];
  private command: Omit<FailedProbe, 'reason' | 'isSentinel'> | null = null;

  /** The failures that no success refutes. A client needs to reach only one of the Sentinels. */
  get failures(): FailedProbe[] {
    const reachesSentinel = this.reached.some(isSentinel);
    return this.failed.filter(
      (each) => !this.reached.includes(each.address) && !(each.isSentinel && reachesSentinel),
    );
  }

  /** Whether the line is the failure of a probe whose address is known. */
  read(text: string, file: string, line: number): boolean {
    const [, host, port] = COMMAND.exec(text) ?? ENDPOINT.exec(text) ?? [];
    if (host !== undefined) this.command = { address: `${host}:${port}`, file, line };
    const { command } = this;
    if (command?.file !== file || line - command.line > MAX_LINES_TO_RESULT) return false;
    const { address } = command;
    if (SUCCESS.test(text)) this.reached.push(address);
    const reason = FAILURE.exec(text)?.[1];
    if (reason === undefined) return false;
    this.failed.push({ address, isSentinel: isSentinel(address), reason, file, line });
    return true;
  }
}

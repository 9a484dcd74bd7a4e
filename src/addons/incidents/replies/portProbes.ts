/** Finds the failed connections in pasted output of nc and telnet. */
import { isLoopback } from '../../../../models/network/address.ts';
import type { FailedProbe } from '../../../domain/liveState/liveState.ts';

const COMMAND = /(?:^|[$#%>] |-- )(?:nc|ncat|netcat|telnet) (?:-\w+ (?:\d+ )?){0,4}([\w.-]+) (\d{2,5})$/;
const ENDPOINT = /^(?:nc: connectx?|Connection) to ([\w.-]+) (?:\(\S+\) )?(?:port )?(\d+)/;
const FAILURE =
  /^(?:nc|ncat|telnet): .*?(Connection refused|No route to host|timed out|Network is unreachable)/i;
const SUCCESS = /succeeded!$|^(?:Ncat: )?Connected to | open$/;
/** The tools print their version or "Trying" before the result. */
const MAX_LINES_TO_RESULT = 3;

const isSentinel = (address: string): boolean => /:26\d{3}$/.test(address);

interface PortProbe extends Omit<FailedProbe, 'reason' | 'isSentinel'> {
  /** Tells apart the hosts on which probes ran. */
  readonly prompt: string;
  readonly isLocal: boolean;
}

const isSameHost = (a: PortProbe, b: PortProbe): boolean => a.file === b.file && a.prompt === b.prompt;

/** Only a success from the same host refutes a failure. A client needs to reach only one of the Sentinels. */
function refutes(success: PortProbe, failure: PortProbe): boolean {
  if (!isSameHost(success, failure)) return false;
  if (success.address === failure.address) return true;
  return isSentinel(success.address) && isSentinel(failure.address) && !success.isLocal;
}

export class ProbeReader {
  private readonly failed: (PortProbe & { readonly reason: string })[] = [];
  private reached: PortProbe[] = [];
  private command: PortProbe | null = null;
  private prompt = '';

  get failures(): FailedProbe[] {
    return this.failed
      .filter((each) => !this.reached.some((success) => refutes(success, each)))
      .map(({ address, reason, file, line }) => ({
        address,
        isSentinel: isSentinel(address),
        reason,
        file,
        line,
      }));
  }

  /** Whether the line is the failure of a probe whose address is known. */
  read(text: string, file: string, line: number): boolean {
    const typed = COMMAND.exec(text);
    if (typed) this.prompt = text.slice(0, typed.index).replace(/:.*/, '');
    const [, host, port] = typed ?? ENDPOINT.exec(text) ?? [];
    if (host !== undefined) {
      const isLocal = isLoopback(host);
      this.command = { address: `${host}:${port}`, file, line, prompt: this.prompt, isLocal };
    }
    const { command } = this;
    if (command?.file !== file || line - command.line > MAX_LINES_TO_RESULT) return false;
    if (SUCCESS.test(text)) this.reached.push(command);
    const reason = FAILURE.exec(text)?.[1];
    if (reason === undefined) return false;
    this.reached = this.reached.filter(
      (each) => each.address !== command.address || !isSameHost(each, command),
    );
    this.failed.push({ ...command, reason });
    return true;
  }
}

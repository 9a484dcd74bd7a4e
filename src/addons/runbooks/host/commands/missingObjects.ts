/**
 * Answers a command that names a container, service or network that the simulated host lacks. That is Docker's
 * error only if nothing suggests that the name exists on the real host.
 */
import type { DockerHost } from '../dockerHost.ts';
import { type CommandResult, errorResult } from '../shell/hostCommand.ts';

/** Names that stand for a value of the reader's, and container ids from the author's machine. */
const EXAMPLE_NAME =
  /^[0-9a-f]{3,64}$|^[A-Z][A-Z_-]+$|(?:container|service|node|network)[_-]?(?:name|id)|^(?:your|my)[_-]|^(?:container|service|name|id)$|[-_]?[XN]$|\*/;

function missing(host: DockerHost, name: string, error: CommandResult): CommandResult {
  const { isLenient, isDefinedElsewhere } = host.setting;
  const reason =
    host.foreignNames.get(name) ??
    (isLenient === true && EXAMPLE_NAME.test(name) ? `${name} is only an example of a name` : undefined) ??
    (isDefinedElsewhere?.(name, host.runtime.project)
      ? `${name} belongs to another Compose file`
      : undefined);
  return reason === undefined ? error : host.notFollowed(reason, 'output');
}

export const missingContainer = (host: DockerHost, name: string): CommandResult =>
  missing(host, name, errorResult(`Error response from daemon: No such container: ${name}`));

export const missingObject = (host: DockerHost, name: string): CommandResult =>
  missing(host, name, { stdout: '[]\n', stderr: `Error: No such object: ${name}\n`, exitCode: 1 });

export const missingService = (host: DockerHost, name: string, message = `no such service: ${name}`) =>
  missing(host, name, errorResult(message));

export const missingNetwork = (host: DockerHost, name: string, prefix = '', exitCode = 1): CommandResult =>
  missing(
    host,
    name,
    errorResult(`${prefix}Error response from daemon: network ${name} not found`, exitCode),
  );

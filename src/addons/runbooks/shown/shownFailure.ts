/** What a report may show of a failed command. Its error output may come from any script, so only known forms count. */

import { shownError } from '../../../domain/shown/shownError.ts';
import type { CommandRecord } from '../host/dockerHost.ts';

/** The messages of the simulated programs. `NAME` is that of a container, service, pod, host or file. */
const MESSAGES: readonly RegExp[] = [
  'Could not connect to (?:Redis|Valkey) at NAME: (?:Connection refused|Connection timed out|No route to host|Name or service not known|Name does not resolve|Temporary failure in name resolution)',
  'Could not connect to (?:Redis|Valkey)',
  'Error: (?:Server closed the connection|Connection reset by peer|Broken pipe)',
  'redis-cli hangs, because the server does not answer',
  'Unrecognized option or bad number of args',
  'Invalid URI scheme|Illegal character in URI encoding|Invalid argument\\(s\\)',
  'No such (?:container|object): NAME',
  'no such service: NAME',
  'service "NAME" (?:is not running(?: container #\\d+)?|has no container to start)',
  '[Cc]ontainer NAME is (?:not running|paused|restarting, wait until the container is running|not connected to network NAME)',
  '(?:dependency failed to start: )?container NAME (?:exited \\(\\d+\\)|is unhealthy|has no healthcheck configured)',
  'application not healthy after \\d+s',
  'network NAME not found',
  'endpoint with name NAME already exists in network NAME',
  'cannot remove container "NAME": container is running',
  'The container name "NAME" is already in use',
  'Docker requires each container to have a unique name, but NAME has a container_name',
  'remove NAME: volume is in use',
  'Could not find the file NAME in container NAME',
  'open NAME: no such file or directory',
  'invalid IPv4 address',
  '"docker(?: \\w+)?" requires (?:at least|exactly) \\d arguments?',
  "unknown shorthand flag: 'T' in -T",
  // Only a flag that resembles a known one is refused.
  'unknown flag: --NAME(?: Only Compose 1 takes it for --NAME)?',
  'the input device is not a TTY',
  'executable file not found',
  'map has no entry for key "Health"',
  'Address already in use',
  'Unit NAME could not be found',
  "ping: bad address 'NAME'",
  "No rule to make target 'NAME'",
  'the loop is still waiting after 10 min',
  'Error from server \\(NotFound\\): NAME "NAME" not found',
  'timed out waiting for the condition',
  'container NAME is not valid for pod NAME',
  'container not found \\("NAME"\\)',
  'container "NAME" in pod "NAME" (?:is waiting to start|not found)',
  'unable to drain node "NAME": pod "NAME" was not evicted in time',
  'Service NAME does not have a service port \\d+',
  'rollout status is only available for RollingUpdate strategy type',
  'no matching resources found|no name was specified|resource name may not be empty|unable to parse requirement',
  'you must specify at least one command for the container|expected POD',
  '[Nn]o such file or directory|Permission denied|Read-only file system|command not found',
].map((source) => new RegExp(source.replaceAll('NAME', '[\\w./:-]+')));

/** `message` is the first error of the command. */
export function shownFailure({ errors, exchanges, result }: CommandRecord, message: string): string {
  if (errors.includes(message)) {
    const failed = exchanges.find(({ reply }) => JSON.stringify(reply).includes(JSON.stringify(message)));
    return shownError(message, failed?.words ?? []);
  }
  const known: string | undefined = MESSAGES.map((form) => form.exec(message)?.[0]).find(Boolean);
  return known ?? `the command exits with status ${result.exitCode}`;
}

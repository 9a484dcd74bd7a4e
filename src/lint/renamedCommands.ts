/**
 * Finds commands that a Sentinel sends under a name that a server does not know, because of `rename-command`
 * (R-NAME-2).
 */

import { commandNames, commandOf } from '../../models/renaming.ts';
import { helloBlocked, renamedCommand } from '../domain/causes/accessCauses.ts';
import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { formatList } from '../util/text/format.ts';
import { MASK } from '../util/text/shownWords.ts';
import {
  directivePosition,
  type Monitor,
  nameOf,
  type ReplicationGroup,
  sentinelOptionPosition,
  serversOf,
} from './lintContext.ts';
import type { Hit } from './rule.ts';

/** Commands that a Sentinel needs to promote a replica. */
const REQUIRED_COMMANDS = ['PING', 'INFO', 'SLAVEOF', 'CONFIG', 'CLIENT', 'EXEC'];
const HELLO_COMMANDS = ['PUBLISH', 'SUBSCRIBE'];

const enablingFix = (command: string): string =>
  `Enable ${command} on every server with rename-command ${command} NEW_NAME, and add a matching sentinel rename-command.`;

function isKnown(command: string, { master }: Monitor, { node }: RedisDraft): boolean {
  const name = master.renamedCommands[command] ?? command;
  const known = commandOf(commandNames(node.config.renamedCommands), name);
  return known === command || (command === 'SLAVEOF' && known === 'REPLICAOF');
}

/**
 * Returns the fix: configure the Sentinel with the command's new name, or first give a disabled command a
 * name.
 */
function fixFor(command: string, { master }: Monitor, { node }: RedisDraft): string {
  const names = commandNames(node.config.renamedCommands);
  if (commandOf(names, command) === command)
    return `Remove sentinel rename-command ${master.name} ${command} from every Sentinel.`;
  const [name] = [...names].find(([, original]) => original === command) ?? [];
  return name === undefined
    ? enablingFix(command)
    : `Add "sentinel rename-command ${master.name} ${command} ${MASK}" to every Sentinel, with the servers' new name.`;
}

function isDisabled(command: string, { node }: RedisDraft): boolean {
  const names = commandNames(node.config.renamedCommands);
  return commandOf(names, command) !== command && ![...names.values()].includes(command);
}

function disabledText(
  commands: readonly string[],
  servers: readonly RedisDraft[],
): Pick<Hit, 'message' | 'detail'> {
  return {
    message: `A promotion needs ${formatList(commands)}, which rename-command disables on ${formatList(servers.map(nameOf))}.`,
    detail: 'As configured, no Sentinel can promote such a server.',
  };
}

function unknownCommandsText(
  commands: readonly string[],
  monitor: Monitor,
  servers: readonly RedisDraft[],
): Pick<Hit, 'message' | 'detail'> {
  const [list, names] = [formatList(commands), formatList(servers.map(nameOf))];
  if (commands.every((command) => servers.every((server) => isDisabled(command, server))))
    return disabledText(commands, servers);
  return {
    message: `${nameOf(monitor.sentinel)} sends ${list} under ${commands.length === 1 ? 'a name' : 'names'} that ${names} ${servers.length === 1 ? 'does' : 'do'} not recognize.`,
    detail: 'It cannot promote a replica.',
  };
}

/** Commands that the server has under no name. No Sentinel can make up for them, so its own file settles it. */
export function findDisabledCommands(server: RedisDraft): Hit[] {
  // With sentinel rename-command, a Sentinel can send REPLICAOF in the place of SLAVEOF.
  const hasSynonym = (command: string) => command === 'SLAVEOF' && !isDisabled('REPLICAOF', server);
  const commands = REQUIRED_COMMANDS.filter((command) => isDisabled(command, server) && !hasSynonym(command));
  if (commands.length === 0) return [];
  const at = directivePosition(server, ...commands.map((command) => `rename-command ${command}`));
  return [
    {
      at,
      ...disabledText(commands, [server]),
      cause: renamedCommand,
      fix: commands.map(enablingFix).join(' '),
    },
  ];
}

export function findRenamedCommands(group: ReplicationGroup): readonly Hit[] {
  const servers = serversOf(group);
  return group.monitors
    .flatMap((monitor): readonly Hit[] => {
      const { sentinel, master, at } = monitor;
      const unknownCommands = REQUIRED_COMMANDS.filter((command) =>
        servers.some((server) => !isKnown(command, monitor, server)),
      );
      if (unknownCommands.length > 0) {
        const affectedServers = servers.filter((server) =>
          REQUIRED_COMMANDS.some((command) => !isKnown(command, monitor, server)),
        );
        const keys = unknownCommands.map((command) => `rename-command ${command}`);
        return [
          {
            at: keys.some((key) => affectedServers[0]!.places.has(key))
              ? directivePosition(affectedServers[0]!, ...keys)
              : sentinelOptionPosition(monitor, 'rename-command'),
            ...unknownCommandsText(unknownCommands, monitor, affectedServers),
            cause: renamedCommand,
            // A Sentinel uses one name for all servers of a master.
            fix:
              affectedServers.length < servers.length
                ? `Give ${formatList(affectedServers.map(nameOf))} the same rename-command lines as the other servers.`
                : unknownCommands.map((command) => fixFor(command, monitor, affectedServers[0]!)).join(' '),
          },
        ];
      }
      const helloCommand = HELLO_COMMANDS.find(
        (command) => !servers.some((server) => isKnown(command, monitor, server)),
      );
      if (helloCommand !== undefined && group.monitors.length > 1)
        return [
          {
            at: directivePosition(group.master, `rename-command ${helloCommand}`),
            message: `No server accepts ${helloCommand} from ${nameOf(sentinel)}, so the Sentinels cannot discover each other.`,
            fix: `Do not rename ${helloCommand}.`,
            cause: helloBlocked,
          },
        ];
      const renamesSubscribe = master.renamedCommands.SUBSCRIBE !== undefined;
      return renamesSubscribe && servers.some((server) => isKnown('SUBSCRIBE', monitor, server))
        ? [
            {
              at,
              message: `${nameOf(sentinel)} renames SUBSCRIBE.`,
              detail: `It crashes on the first hello message from another Sentinel.`,
              fix: 'Do not rename SUBSCRIBE.',
            },
          ]
        : [];
    })
    .slice(0, 1);
}

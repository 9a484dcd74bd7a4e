/** Commands that Sentinels send under a name that a server does not know them by (R-NAME-2). */
import { commandNames, commandOf } from '../../../models/renaming.ts';
import type { RedisDraft } from '../../domain/deployment/draft.ts';
import { list } from '../../util/text/numbers.ts';
import type { Hit } from './rule.ts';
import { type Group, lineOf, nameOf, serversOf, type Watcher } from './site.ts';

/** Without them a Sentinel promotes nobody. */
const NEEDED = ['PING', 'INFO', 'SLAVEOF', 'CONFIG', 'CLIENT', 'EXEC'];

function isKnown(command: string, { master }: Watcher, { node }: RedisDraft): boolean {
  const name = master.renamedCommands[command] ?? command;
  return commandOf(commandNames(node.config.renamedCommands), name) === command;
}

/** A Sentinel can be told the new name of a command, if there is one. */
function mendOf(command: string, { master }: Watcher, { node }: RedisDraft): string {
  const names = commandNames(node.config.renamedCommands);
  const [name] = [...names].find(([, meant]) => meant === command) ?? [];
  return name === undefined
    ? `${command} has no name at ${node.name}: rename-command ${command} <another name>, and the same for the Sentinels`
    : `sentinel rename-command ${master.name} ${command} ${name}`;
}

export function renamedIn(group: Group): readonly Hit[] {
  const servers = serversOf(group);
  return group.watchers
    .flatMap((watcher): readonly Hit[] => {
      const { sentinel, master, at } = watcher;
      const strange = NEEDED.filter((command) =>
        servers.some((server) => !isKnown(command, watcher, server)),
      );
      if (strange.length > 0) {
        const deaf = servers.filter((server) => NEEDED.some((command) => !isKnown(command, watcher, server)));
        return [
          {
            at: lineOf(deaf[0]!, ...strange.map((command) => `rename-command ${command}`)),
            message: `${nameOf(sentinel)} sends ${list(strange)} under ${strange.length === 1 ? 'a name' : 'names'} that ${list(deaf.map(nameOf))} ${deaf.length === 1 ? 'does' : 'do'} not know: it never promotes a replica.`,
            mend: strange.map((command) => mendOf(command, watcher, deaf[0]!)).join('; '),
          },
        ];
      }
      const isDeaf = master.renamedCommands.SUBSCRIBE !== undefined;
      return isDeaf && servers.some((server) => isKnown('SUBSCRIBE', watcher, server))
        ? [
            {
              at,
              message: `${nameOf(sentinel)} sends SUBSCRIBE under another name: it aborts at the first message of another Sentinel.`,
              mend: 'do not rename SUBSCRIBE',
            },
          ]
        : [];
    })
    .slice(0, 1);
}

/** Names by which a scenario's clients and commands refer to the passwords of its deployment. */
import type { Deployment, RedisNode } from '../deployment/deployment.ts';

function commandReferences({ name, config }: RedisNode): [string, string][] {
  return config.renamedCommands.map(([command, newName]) => [
    `name-of-${command.toUpperCase()}-on-${name}`,
    newName.toLowerCase(),
  ]);
}

/**
 * Maps `password-of-NODE` to the node's `requirepass`, `password-of-USER-on-NODE` to an ACL user's, and
 * `name-of-COMMAND-on-NODE` to the new name in `rename-command`.
 */
export function passwordReferences({ redis, sentinels }: Deployment): Map<string, string> {
  const references = [...redis, ...sentinels].flatMap(({ name, config }): [string, string][] => [
    [`password-of-${name}`, config.requirepass],
    ...config.users.map((user): [string, string] => [
      `password-of-${user.name}-on-${name}`,
      user.passwords[0] ?? '',
    ]),
  ]);
  return new Map(
    [...references, ...redis.flatMap(commandReferences)].filter(([, password]) => password !== ''),
  );
}

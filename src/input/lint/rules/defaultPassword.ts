import { DEFAULT_USER } from '../../../../models/acl/user.ts';
import type { RedisDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { findWordPosition } from '../hits.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

function aclFileOmitsDefaultUser({ places }: RedisDraft): boolean {
  return places.has('aclfile') && !places.has(`user ${DEFAULT_USER}`);
}

export const defaultPassword: StaticRule = {
  id: 'default-password',
  severity: 'note',
  when: 'The password stands in plain text in the files; or the user default needs none, as an ACL file does not name it.',
  costs: 'It is known to whoever has the files.',
  fix: 'A secret in a file of its own; user default off.',
  source: 'ACLLoadFromFile, ACLCreateDefaultUser',
  unplayed: 'needs-an-intruder',
  find: (context) => {
    for (const server of context.draft.redis) {
      const { users, requirepass } = server.node.config;
      const defaultUser =
        users.length > 1 && aclFileOmitsDefaultUser(server)
          ? users.find(({ name }) => name === DEFAULT_USER)
          : undefined;
      if (defaultUser?.isOn && defaultUser.isOpen) {
        const message = `The ACL file of ${nameOf(server)} does not name the user default, who then may do everything without a password.`;
        return [
          {
            at: directivePosition(server, 'aclfile'),
            severity: 'warning',
            message,
            fix: 'add the line: user default off',
          },
        ];
      }
      const passwords = [requirepass, ...users.flatMap((user) => user.passwords)].filter(
        (password) => password !== '',
      );
      const at = passwords
        .map((password) =>
          findWordPosition(context, password, directivePosition(server, 'requirepass', 'aclfile')),
        )
        .find((position) => position !== null);
      if (at != null) return [{ at, message: 'The password stands in plain text in the files.' }];
    }
    return [];
  },
};

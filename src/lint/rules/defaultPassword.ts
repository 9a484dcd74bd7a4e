import { DEFAULT_USER } from '../../../models/acl/user.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { findWordPosition } from '../hits.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

function aclFileOmitsDefaultUser({ places }: RedisDraft): boolean {
  return places.has('aclfile') && !places.has(`user ${DEFAULT_USER}`);
}

/** Whether the position is in a Kubernetes Secret, which is where a password belongs. */
function isInSecret({ file, line }: Position): boolean {
  const opened = readText(file);
  const lines = 'text' in opened ? opened.text.split('\n') : [];
  const start = lines.slice(0, line).findLastIndex((each) => each.startsWith('---'));
  const [document = ''] = lines
    .slice(start + 1)
    .join('\n')
    .split(/^---/m);
  return /^kind: *["']?Secret\b/m.test(document);
}

export const defaultPassword: StaticRule = {
  id: 'default-password',
  severity: 'note',
  when: 'A password appears in plain text, or an ACL file leaves the default user open.',
  costs: 'Access to the files, or to the port, gives access to the data.',
  fix: 'Move the password to a secret, and keep it out of version control.',
  source: 'ACLLoadFromFile, ACLCreateDefaultUser',
  notSimulated: 'needs-attacker',
  find: (context) => {
    for (const server of context.draft.redis) {
      const { users, requirepass } = server.node.config;
      const defaultUser =
        users.length > 1 && aclFileOmitsDefaultUser(server)
          ? users.find(({ name }) => name === DEFAULT_USER)
          : undefined;
      if (defaultUser?.isOn && defaultUser.isOpen) {
        const message = `The ACL file of ${nameOf(server)} does not define the default user, so that user has full access without a password.`;
        return [
          {
            at: directivePosition(server, 'aclfile'),
            severity: 'warning',
            message,
            fix: 'Add this line to the ACL file: user default off',
          },
        ];
      }
      const passwords = [requirepass, ...users.flatMap((user) => user.passwords)].filter(
        (password) => password !== '',
      );
      for (const password of passwords) {
        const at = findWordPosition(context, password, directivePosition(server, 'requirepass', 'aclfile'));
        if (at && !isInSecret(at))
          return [{ at, message: 'The password appears in plain text in this file.' }];
      }
    }
    return [];
  },
};

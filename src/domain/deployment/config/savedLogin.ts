/** From Redis 6 on, a rewrite saves the default user. That line then overrides any later `requirepass`. */

import { sha256 } from '../../../../models/acl/sha256.ts';
import { DEFAULT_USER, openUser, type User, withDefaultPassword } from '../../../../models/acl/user.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { isVersionAtLeast } from '../versions/versions.ts';
import type { ServerConfig } from './configChanges.ts';

/** `saved` with that line. It is left out unless the `next` version has another password, since only then it matters. */
export function withSavedLogin(
  saved: ServerConfig,
  first: ServerConfig,
  next: ServerConfig,
  server: ServerVersion | undefined,
): ServerConfig {
  const isOther = ({ name }: User): boolean => name !== DEFAULT_USER;
  if (
    first.requirepass === next.requirepass ||
    !first.users.every(isOther) ||
    !isVersionAtLeast(server, '6.0')
  )
    return saved;
  const { requirepass } = saved;
  const open = openUser(DEFAULT_USER);
  const rules = open.rules.map((rule) =>
    rule === 'nopass' && requirepass !== '' ? `#${sha256(requirepass)}` : rule,
  );
  return {
    ...saved,
    users: [...saved.users.filter(isOther), ...withDefaultPassword([{ ...open, rules }], requirepass)],
  };
}

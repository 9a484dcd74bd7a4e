/** From Redis 6 on, a rewrite saves the default user. That line then overrides any later `requirepass`. */

import { DEFAULT_USER, openUser, type User } from '../../../../models/acl/user.ts';
import { withDefaultPassword } from '../../../../models/acl/userLine.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { isVersionAtLeast } from '../versions/versions.ts';
import type { AnyConfig } from './configChanges.ts';

/** `saved` with that line. It is left out unless the `next` version has another password, since only then it matters. */
export function withSavedLogin(
  saved: AnyConfig,
  first: AnyConfig,
  next: AnyConfig,
  server: ServerVersion | undefined,
): AnyConfig {
  const isOther = ({ name }: User): boolean => name !== DEFAULT_USER;
  if (
    first.requirepass === next.requirepass ||
    !first.users.every(isOther) ||
    !isVersionAtLeast(server, '6.0')
  )
    return saved;
  if (!saved.users.every(isOther)) return saved;
  return {
    ...saved,
    users: withDefaultPassword([...saved.users, openUser(DEFAULT_USER)], saved.requirepass),
  };
}

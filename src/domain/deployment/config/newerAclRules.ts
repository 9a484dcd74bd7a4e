/** The ACL syntax that came after Redis 7.0: comments, databases, roles and new commands. */

import { type AclContext, readUser } from '../../../../models/acl/rules.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { addNotChecked } from '../coverage.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { aclRuleNameOf, introducedIn, isIntroducedLater, supportsName } from '../versions/versionSupport.ts';
import { hasKnownDirectives } from '../versions/versions.ts';
import type { ConfLine } from './confFile.ts';

/** What the users of one server are read with. */
export interface AclSyntax {
  readonly ruleContext: AclContext;
  readonly problems: Problems;
  readonly version: ServerVersion | undefined;
  /** The lines `role NAME RULES`. */
  readonly roles: readonly ConfLine[];
}

export const isRoleLine = ({ words }: ConfLine): boolean => words[0]!.text === 'role' && words.length > 1;

/** Whether the node's version has a word of the tables, or may have it. A doubt is reported as not checked. */
export function mayAccept(
  kind: 'acl' | 'acl-rule',
  word: string,
  at: Position,
  { version, problems }: AclSyntax,
): boolean {
  const isSupported = supportsName(version, kind, word);
  if (isSupported !== false) return isSupported === true;
  const isStated = version !== undefined && !version.isGuess;
  if (isStated && (hasKnownDirectives(version) || isIntroducedLater(version, kind, word))) return false;
  const subject = word === '#' ? 'a comment in an ACL file' : `${word} in an ACL rule`;
  const since = introducedIn(kind, word) ?? 'a later version';
  const message = `${subject} came with ${since}; if the node's version lacks it, the node does not start`;
  addNotChecked(problems, at, 'user', message);
  return true;
}

/** A role acts as further selectors of its user. */
function selectorsOf(role: string, { roles, ruleContext }: AclSyntax): string[] {
  const line = roles.find(({ words }) => words[1]!.text === role);
  const read = readUser(role, line?.words.slice(2).map(({ text }) => text) ?? [], ruleContext);
  if ('error' in read) return [];
  return read.permissions.map(({ keys, channels, commands }) => {
    return `(${[...keys, ...channels.map((channel) => `&${channel}`), ...commands].join(' ')})`;
  });
}

/**
 * The rules of a `user` line as Redis 7.0 takes them: one for each word, then the selectors of its roles.
 * The simulation has one database, so a rule on databases becomes the empty rule.
 */
export function simulatedRulesOf({ at, words }: ConfLine, syntax: AclSyntax): string[] {
  let roles: string[] = [];
  const rules = words.slice(2).map(({ text, column }) => {
    const [name, position] = [aclRuleNameOf(text), { ...at, column }];
    if (name === 'reset') roles = [];
    if (!/^[a-z]+$/.test(name) || !mayAccept('acl-rule', name, position, syntax)) return text;
    if (name === 'resetroles') roles = [];
    if (name === 'role') {
      const named = text.slice('role='.length).split(',');
      // The rule stays, and is refused, if a role is not declared.
      if (!named.every((role) => syntax.roles.some(({ words }) => words[1]!.text === role))) return text;
      roles.push(...named);
      addNotChecked(syntax.problems, position, 'user', 'the roles of this ACL user');
    }
    if (name === 'db' || name === 'resetdbs')
      addNotChecked(syntax.problems, position, 'user', 'the databases that this ACL user may use');
    return text.replace(/[^()]/g, '');
  });
  return [...rules, ...roles.flatMap((role) => selectorsOf(role, syntax))];
}

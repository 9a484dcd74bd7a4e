/** Reads which rules the user allows: `allow` keys, `--set allow=RULE` and `# sentinelsim: allow RULE`. */

import {
  ALLOW_COMMENT,
  type AllowedRule,
  canDeclareCacheByComment,
  DATA_LOSS_RULE,
  notCheckedId,
} from '../domain/deployment/allowedRules.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { type DeploymentDraft, filesOfNodes } from '../domain/deployment/deploymentDraft.ts';
import { coversId } from '../domain/deployment/ids.ts';
import type { Setting } from '../domain/deployment/loadOptions.ts';
import { notCheckedOf } from '../domain/verdict/notChecked.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { fileStart } from '../util/parsing/problems.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { entriesOf, itemsOf, type YamlNode } from '../util/parsing/yamlTree.ts';

/** Reads `[rule]` or `{ rule: reason }`. */
export function readAllowKey(node: YamlNode | undefined): readonly AllowedRule[] {
  return node?.kind === 'mapping'
    ? entriesOf(node).map(([id, { keyAt }]) => ({ id, at: keyAt }))
    : itemsOf(node).map((item) => ({ id: item.kind === 'scalar' ? item.text : '', at: item.at }));
}

export function isAllowSetting({ key }: Setting): boolean {
  return key === 'allow' || key.startsWith('allow.');
}

/** Reads `allow=rule,rule` and `allow.rule=reason`. */
export function readAllowSettings(settings: readonly Setting[]): readonly AllowedRule[] {
  return settings
    .filter(isAllowSetting)
    .flatMap(({ key, value }) => (key === 'allow' ? value.split(',') : key.slice('allow.'.length)))
    .map((id) => ({ id: id.trim(), at: fileStart('--set') }));
}

/** The rules of a comment such as `# sentinelsim: allow RULE, RULE`. */
export function allowedByComment(line: string): readonly string[] {
  return ALLOW_COMMENT.exec(line)?.[1]?.split(/\s*,\s*/) ?? [];
}

/** The numbers of the lines that have a comment with a matching id. */
function allowCommentLines(file: string, matches: (id: string) => boolean): readonly number[] {
  const opened = readText(file);
  if ('error' in opened) return [];
  return opened.text
    .split('\n')
    .flatMap((line, index) => (allowedByComment(line).some(matches) ? index + 1 : []));
}

/** Replication spreads a loss to all servers, so this comment counts anywhere in the files of any of them. */
export function readCacheComments({ file, redis, sentinels }: DeploymentDraft): readonly AllowedRule[] {
  if (!canDeclareCacheByComment(sentinels.map(({ node }) => node))) return [];
  return [...new Set([file, ...filesOfNodes(redis)])].flatMap((each) =>
    allowCommentLines(each, (id) => id === DATA_LOSS_RULE).map((line) => ({
      id: DATA_LOSS_RULE,
      at: { file: each, line, column: 1 },
    })),
  );
}

/** Adds the unchecked items that comments allow, because later steps no longer read the files. */
export function withAllowComments(deployment: Deployment): Deployment {
  const ids = notCheckedOf(deployment).flatMap(({ at, allow }) => {
    const [rule, item] = allow.split('/');
    return isAllowedAt(at!, rule!, item && allow) ? allow : [];
  });
  return ids.length === 0
    ? deployment
    : { ...deployment, allow: [...new Set([...(deployment.allow ?? []), ...ids])] };
}

/** Whether a comment on or above the line allows the rule or the id. One that names an unchecked item counts anywhere in the file. */
export function isAllowedAt({ file, line }: Position, rule: string, id = rule): boolean {
  const isItem = (allowed: string): boolean => allowed.startsWith(notCheckedId('')) && coversId(allowed, id);
  if (id !== rule && allowCommentLines(file, isItem).length > 0) return true;
  const lines = allowCommentLines(file, (allowed) => allowed === rule || coversId(allowed, id));
  return lines.some((each) => each === line || each === line - 1);
}

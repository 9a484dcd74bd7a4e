/** What the comparisons of all formats share. */

import type { Deployment } from '../../../../../domain/deployment/deployment.ts';
import type { LintContext } from '../../../../../lint/lintContext.ts';
import type { Position } from '../../../../../util/parsing/diagnostic.ts';

export interface UncheckedChange {
  /** A clause. It quotes no value that may be a secret. */
  readonly text: string;
  readonly at: readonly Position[];
  /** Set if the platform does not update the running nodes. */
  readonly preventsUpdate?: true;
}

export interface Side extends LintContext {
  readonly deployment: Deployment;
}

export interface RolloutComparison {
  readonly old: Side;
  readonly next: Side;
  /** The items that are not checked in one of the versions, with the value that they have there. */
  readonly uncheckedItems: ReadonlySet<string>;
  /** The files that directives name, and whose contents no run uses, such as certificates. */
  readonly opaqueFiles: readonly string[];
}

export const REASONS = {
  unknown: 'its effect on a running cluster is unknown',
  owner: 'the files in the volumes belong to the former user',
  script: 'a script is simulated only in part',
  job: 'what it does to a running cluster and its files is not simulated',
  unready: 'a container that fails keeps its pod from becoming ready',
  contents: 'its contents are not simulated',
  placement: 'a pod may find no node that can attach its volume',
  secret: 'the files do not show whether the Secret holds the same',
  installation: 'that installs a second cluster, with empty volumes',
  route: 'applications outside the cluster may lose their route',
  refused: 'Kubernetes may refuse the object, or not start its pods',
  group: 'the files may be open only to the former group',
  claims: 'deleting the StatefulSet then deletes its data',
  history: 'Kubernetes 1.31, for one, refuses to update it',
  immutable: 'Kubernetes refuses to update an immutable field',
} as const;

/** Empty if there is no reason. */
export function changeOf(subject: string, reason: string | null, at: Position): UncheckedChange[] {
  if (reason === null) return [];
  return [
    {
      text: `${subject} changes, and ${reason}`,
      at: [at],
      ...((reason === REASONS.immutable || reason === REASONS.installation) && { preventsUpdate: true }),
    },
  ];
}

/** A test tries the addresses, master name and login of an application that it finds, but not its database. */
export function whyApplicationVariable(
  name: string,
  before: string | undefined,
  after: string | undefined,
  { next }: RolloutComparison,
): string | null {
  const partsOf = (text = ''): { database: string; user: string } => {
    const url = /^(?:redis|valkey|sentinel)[\w+-]*:\/\/(?:([^:@]*):[^@]*@)?.*?(?:\/(\d+))?(?:[?#].*)?$/.exec(
      text,
    );
    const ifNamed = (suffix: RegExp): string => (/REDIS|VALKEY/i.test(name) && suffix.test(name) ? text : '');
    return {
      database: url?.[2] || ifNamed(/_(?:DB|DATABASE)$/i) || '0',
      user: url?.[1] || ifNamed(/_USER(?:NAME)?$/i) || 'default',
    };
  };
  const [old, now] = [partsOf(before), partsOf(after)];
  if (old.database !== now.database) return "the application's keys stay in the former database";
  const users = [...next.deployment.redis, ...next.deployment.sentinels].flatMap(
    ({ config }) => config.users,
  );
  return [old.user, 'default', ...users.map((each) => each.name)].includes(now.user)
    ? null
    : 'no node has that user';
}

/** A deployment with Sentinels that a search of a folder has found. */
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { pluralize } from '../util/text/format.ts';

export interface FoundDeployment {
  /** The file or folder to load. */
  readonly path: string;
  /** Compose files that override it, as for `--file`. */
  readonly overrides: readonly string[];
  /** What it is, such as `a Compose project with 3 servers and 3 Sentinels`. */
  readonly summary: string;
  /** The absolute paths of the files and folders that it uses. */
  readonly parts: readonly string[];
  /** True if it has only Sentinels, whose servers are defined elsewhere. */
  readonly isPartial: boolean;
  readonly isConfFolder?: boolean;
}

export function describeNodes({ redis, sentinels }: DeploymentDraft): string {
  return `${pluralize(redis.length, 'server')} and ${pluralize(sentinels.length, 'Sentinel')}`;
}

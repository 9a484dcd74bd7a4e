/** What a simulated Docker host is told beyond its deployment. A rehearsal derives it from the document. */
import type { ComposeProject } from '../../../input/compose/composeProject.ts';
import type { ParsedOptions } from './shell/hostCommand.ts';

export interface HostSetting {
  /** The folder whose files the host can read. Default: the deployment's folder. */
  readonly root?: string;
  /** Further folders in which a relative path is tried, because documents seldom say where to type. */
  readonly searchFolders?: readonly string[];
  /** True if a program that the shell lacks counts as installed but not simulated. */
  readonly isLenient?: boolean;
  /** Files that differ from those on disk, by absolute path. */
  readonly fileOverrides?: ReadonlyMap<string, string>;
  /** Services that are not simulated, each with the reason. */
  readonly absentServices?: ReadonlyMap<string, string>;
  /** Services that stand for `docker run` commands, by the key of the command. They exist once it has run. */
  readonly runServices?: ReadonlyMap<string, string>;
  /** Whether another Compose file of the repository defines a container, service or network of this name. */
  readonly isDefinedElsewhere?: (name: string, project: ComposeProject | null) => boolean;
}

/** A `docker run` that starts a Redis server or Sentinel. */
export interface ServerRun {
  /** Identifies the command among those of a document. */
  readonly key: string;
  readonly options: ParsedOptions;
  readonly cwd: string;
  /** The files that the document had written by then, by absolute path. */
  readonly files: ReadonlyMap<string, string>;
}

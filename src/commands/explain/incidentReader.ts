/** What `explain` needs for the evidence of a real cluster. The table of commands supplies it from an add-on. */
import type { CommandHost } from '../../cli/command.ts';
import type { readStream } from '../../cli/readStream.ts';
import type { LiveSnapshot } from '../../domain/liveState/snapshot.ts';
import type { ExplainLogs } from '../../lab/runResultInput.ts';
import type { ExplainRequest } from './arguments.ts';

export interface ExplainOutcome {
  /** What `--lab` opens. Null after a look-up. */
  readonly labTarget: string | null;
  /** The faults of the simulated run. */
  readonly fault?: readonly string[] | undefined;
  /** True if a threshold is missed, or cannot be judged. */
  readonly hasFailed?: boolean;
}

export type PipedText = ReturnType<typeof readStream>;

/** Logs, replies or a snapshot that have been read. */
export interface ReadIncident {
  readonly kind: 'incident';
  explain(request: ExplainRequest, output: CommandHost['output']): ExplainOutcome;
}

export interface IncidentReader {
  readonly explainLogs: ExplainLogs;
  isIncidentFile(path: string): boolean;
  incidentFilesIn(folder: string, depth?: number): string[];
  /** The targets may be any mix of evidence and deployments. `streams` has those that are pipes. */
  readTargets(targets: readonly string[], streams: readonly PipedText[]): ReadIncident;
  /** `deployment` is the folder whose findings may explain the files. */
  readFiles(paths: readonly string[], deployment?: string): ReadIncident;
  fromSnapshot(snapshot: LiveSnapshot): ReadIncident;
}

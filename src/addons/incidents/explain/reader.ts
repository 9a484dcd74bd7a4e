/** Reads the targets of `explain` that come from a real cluster. */
import { UsageError } from '../../../cli/usageError.ts';
import type { IncidentReader, PipedText, ReadIncident } from '../../../commands/explain/incidentReader.ts';
import { readSnapshot } from '../../../input/snapshot/snapshotFile.ts';
import { pathKind } from '../../../util/parsing/readFiles.ts';
import { isStream } from '../../../util/parsing/streamPaths.ts';
import { formatList } from '../../../util/text/format.ts';
import { explainLogs } from '../analysis/diagnose.ts';
import { readLogFiles } from '../logs/readFiles.ts';
import { explainIncident, type GatheredEvidence } from './command.ts';
import { deploymentFindings } from './deploymentFindings.ts';
import { incidentFilesIn, isIncidentFile } from './incidentFiles.ts';

function readEvidence(targets: readonly string[], streams: readonly PipedText[]): GatheredEvidence {
  const snapshots = new Map(targets.map((target) => [target, readSnapshot(target)]));
  const [snapshot, another] = [...snapshots.values()].filter((each) => each !== null);
  if (another !== undefined) throw new UsageError('error: name only one snapshot');
  const found = targets
    .filter((target) => !isStream(target) && snapshots.get(target) === null)
    .map((target) => {
      if (pathKind(target) === 'folder') return { target, paths: incidentFilesIn(target) };
      // The reader of logs reports a missing file.
      return { target, paths: pathKind(target) !== 'file' || isIncidentFile(target, true) ? [target] : [] };
    });
  const paths = found.flatMap((each) => each.paths);
  if (paths.length === 0 && streams.length === 0 && snapshot === undefined) {
    const message = `no log or reply of Redis or Sentinel was found in ${formatList(targets)}`;
    throw new UsageError(
      `error: ${message}\nName the evidence of an incident, or one deployment, scenario or run result.`,
    );
  }
  const checked = found
    .filter((each) => each.paths.length === 0 || pathKind(each.target) === 'folder')
    .map((each) => ({ ...each, findings: deploymentFindings(each.target) }));
  const deployments = checked.flatMap(({ findings }) => (findings === null ? [] : [findings]));
  return {
    ruleFindings: deployments.length === 0 ? undefined : deployments.flat(),
    files: [...readLogFiles(paths), ...streams],
    ...(snapshot && { snapshot }),
    skipped: checked
      .filter((each) => each.paths.length === 0 && each.findings === null)
      .map(({ target }) => target),
  };
}

const incidentOf = (evidence: GatheredEvidence): ReadIncident => ({
  kind: 'incident',
  explain: (request, output) => explainIncident(evidence, request, output),
});

function readFiles(paths: readonly string[], deployment?: string): ReadIncident {
  const files = readLogFiles(paths);
  if (deployment === undefined) return incidentOf({ files, skipped: [] });
  return incidentOf({ files, skipped: [], ruleFindings: deploymentFindings(deployment) ?? undefined });
}

export const INCIDENT_READER: IncidentReader = {
  explainLogs,
  isIncidentFile,
  incidentFilesIn,
  readTargets: (targets, streams) => incidentOf(readEvidence(targets, streams)),
  readFiles,
  fromSnapshot: (snapshot) => incidentOf({ files: [], skipped: [], snapshot }),
};

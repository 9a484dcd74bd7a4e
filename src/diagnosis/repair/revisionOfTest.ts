import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { contextOfDeployment } from '../../lint/repairs/repair.ts';
import { filesOf } from '../../verdict/filesOf.ts';
import { deploymentSource, Revision, type RevisionSource } from '../remedies/revision.ts';

/** The tested deployment as it is. */
export function revisionOfTest(prepared: PreparedRun, edits: RevisionSource['edits']): Revision {
  const source = { ...deploymentSource(prepared.path, prepared.reading ?? {}), edits };
  const files = filesOf(prepared);
  const loaded = () => (prepared.omitsFailedNodes ? null : prepared);
  if (files !== null) return new Revision(source, files, { loaded });
  const context = contextOfDeployment(prepared.scenario.deployment);
  return new Revision({ ...source, lint: () => [] }, context, { loaded });
}

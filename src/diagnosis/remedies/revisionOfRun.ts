/** The files of a run, as the start of a search for what to change in them. */

import { settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { deploymentOf } from '../../lint/lintContext.ts';
import { contextOfDeployment } from '../../lint/repairs/repair.ts';
import { filesOf } from '../../verdict/filesOf.ts';
import { deploymentSource, Revision } from './revision.ts';

const settingsText = ({ redis, sentinels }: Deployment): string =>
  JSON.stringify([...redis, ...sentinels].map((node) => [node.name, ...settingsOfNode(node)]));

const revisions = new WeakMap<Deployment, Revision>();

function createRevision(prepared: PreparedRun): Revision {
  const { deployment } = prepared.scenario;
  const files = filesOf(prepared);
  const source = { ...deploymentSource(prepared.path, prepared.reading ?? {}), edits: 'memory' } as const;
  const loaded = { loaded: () => prepared };
  if (files === null)
    return new Revision(
      { ...source, lint: () => [], prepare: () => null },
      contextOfDeployment(deployment),
      loaded,
    );
  if (prepared.omitsFailedNodes || settingsText(deploymentOf(files)) === settingsText(deployment))
    return new Revision(source, files, loaded);
  // The deployment was changed after it was read, and would lose that change if it were read again.
  return new Revision({ ...source, prepare: () => null }, contextOfDeployment(deployment, files), loaded);
}

/** Runs of one deployment share it. Its edits are never written. */
export function revisionOfRun(prepared: PreparedRun): Revision {
  const { deployment } = prepared.scenario;
  if (!revisions.has(deployment)) revisions.set(deployment, createRevision(prepared));
  return revisions.get(deployment)!;
}

/** Where the master has a Compose file of its own, each replica may have one too. */

import { basename, relative } from 'node:path';
import { SETUP_FILE_ITEM } from '../../domain/deployment/coverage.ts';
import { hasUnfixableErrors } from '../../domain/deployment/validation/assumedFixes.ts';
import { type Diagnostic, InputError, readOrError, unlessInputError } from '../../util/parsing/diagnostic.ts';
import { addNote, fileStart } from '../../util/parsing/problems.ts';
import { textOrEmpty } from '../../util/parsing/readFiles.ts';
import { findNearbyComposeFiles } from './nearbyComposeFiles.ts';
import type { ComposeDeployment } from './readNodes.ts';

export interface CombinedProject {
  readonly deployment: ComposeDeployment;
  /** The nearby files that it includes. */
  readonly files: readonly string[];
}

interface ProjectReader {
  withSiblings(files: readonly string[]): ComposeDeployment;
  alone(file: string): ComposeDeployment;
}

/** In a command, a variable or a name. `replicas` is the number of a service's containers. */
const MENTIONS_REPLICA = /replica(?!s\b)|slave/i;

const isReplica = ({ node }: ComposeDeployment['nodes']['redis'][number]): boolean =>
  node.config.replicaof !== null;

function addsOnlyReplicas(
  { nodes: before }: ComposeDeployment,
  { nodes: after }: ComposeDeployment,
): boolean {
  const added = after.redis.filter(({ node }) => before.redis.every((each) => each.node.name !== node.name));
  if (added.length === 0 || after.origins.size !== before.origins.size + added.length) return false;
  return added.every(isReplica);
}

/** Whether a file has replicas, and no master for them. Its name and text decide if none of its servers starts. */
function mayHaveOnlyReplicas(file: string, read: ProjectReader): boolean {
  const servers = unlessInputError(() => read.alone(file))?.nodes.redis ?? [];
  if (servers.length > 0) return servers.every(isReplica);
  return MENTIONS_REPLICA.test(basename(file)) || MENTIONS_REPLICA.test(textOrEmpty(file));
}

function codeOfLeftOut({ redis }: ComposeDeployment['nodes'], error?: Diagnostic): Diagnostic['code'] {
  if (redis.some(isReplica)) return 'unread-replica';
  // That there is no replica is certain only if Redis refuses the configuration of this one.
  return error?.rule === 'bad-directive' ? undefined : 'unknown-roles';
}

function noteLeftOut(
  { project, nodes }: ComposeDeployment,
  file: string,
  problems: readonly Diagnostic[],
): void {
  const error = problems.find((each) => hasUnfixableErrors([each]));
  const reason = error?.message ?? 'it cannot be combined with the other files';
  const text = `${relative(project.folder, file)} may add a replica, and was left out: ${reason}`;
  addNote(nodes.problems, error?.at ?? fileStart(file), text, {
    notChecked: SETUP_FILE_ITEM,
    code: codeOfLeftOut(nodes, error),
  });
}

/** Adds each nearby file that has only replicas. One that cannot be added is reported as not checked. */
export function withReplicaFiles(first: CombinedProject, read: ProjectReader): CombinedProject {
  let combined = first;
  const leftOut = new Map<string, readonly Diagnostic[]>();
  for (const file of findNearbyComposeFiles(first.deployment.project.file)) {
    if (combined.files.includes(file)) continue;
    const files = [...combined.files, file];
    const deployment = readOrError(() => read.withSiblings(files));
    const isLoaded = !(deployment instanceof InputError);
    const problems = isLoaded ? deployment.nodes.problems : deployment.diagnostics;
    const addsReplicas = isLoaded && addsOnlyReplicas(combined.deployment, deployment);
    if (addsReplicas && !hasUnfixableErrors(problems)) combined = { deployment, files };
    else if (addsReplicas || mayHaveOnlyReplicas(file, read)) leftOut.set(file, problems);
  }
  for (const [file, problems] of leftOut) noteLeftOut(combined.deployment, file, problems);
  return combined;
}

/** Stops a stored run at the point where a script that was not stored would have to run. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { scriptsText } from '../../domain/secrets/userScripts.ts';

export class OmittedScriptError extends Error {}

/** `starting` has the nodes that start after time zero. */
export function assertHasScripts({ omittedScripts }: Deployment, starting: readonly string[] = []): void {
  if (omittedScripts === undefined) return;
  const node = starting.find((name) => omittedScripts.nodes?.includes(name));
  if (node === undefined && omittedScripts.nodes !== null) return;
  const subject = node === undefined ? 'This run' : `Starting ${node}`;
  throw new OmittedScriptError(
    `${subject} needs ${scriptsText(omittedScripts)}, which are stored only with --with-secrets.`,
  );
}

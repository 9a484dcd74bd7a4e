import { addLimit, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { COPY_HINT } from '../waysOut.ts';
import { field, textAt } from './fields.ts';
import { textOf } from './installations.ts';
import type { PlannedContainer } from './podContainers.ts';
import { subjectOf } from './startFailures.ts';

/** Vault's agent adds files to a pod, so a start that fails without them says nothing about the real one. */
export function rejectInjectedFiles(containers: readonly PlannedContainer[]): void {
  const limits: Problems = [];
  for (const container of containers) {
    const annotations = field(container.pod.workload.root, 'spec', 'template', 'metadata', 'annotations');
    if (textAt(annotations, 'vault.hashicorp.com/agent-inject') !== 'true') continue;
    if (!textOf(container).includes('/vault/')) continue;
    if (container.definition.mounts.some(({ target }) => target.startsWith('/vault'))) continue;
    addLimit(
      limits,
      container.commandAt,
      subjectOf(container),
      "the files that Vault's agent adds are unknown",
      {
        hint: `mount a Secret with made-up values at /vault/secrets; or ${COPY_HINT}`,
      },
    );
  }
  throwIfErrors(limits.slice(0, 1));
}

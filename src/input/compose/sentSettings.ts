/** Reports the commands of a start script whose effect a simulation does not have. */

import { changedSettings } from '../../domain/deployment/config/configChanges.ts';
import { addNotChecked, scriptItem } from '../../domain/deployment/coverage.ts';
import type { StartResult } from '../../platforms/containers/container.ts';
import { subjectOfCall } from '../../platforms/containers/container.ts';
import { addNote, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { COPY_HINT } from '../waysOut.ts';
import type { ContainerCandidate } from './candidateContainers.ts';
import { reportAofEdit, reportCommandingLoop } from './commandingServices.ts';

export function reportSentSettings(
  { instance: { service }, container, onlyConfigures }: ContainerCandidate,
  { servers, failure, skipped = [], configures }: StartResult,
  problems: Problems,
): void {
  const at = (service.command ?? service.entrypoint)?.at ?? service.at;
  const hint = `put the settings in the config files; or ${COPY_HINT}`;
  const warn = (text: string) => addWarning(problems, at, text, { hint });
  for (const call of skipped) {
    const { reason, query, option } = call;
    if (query === 'minor')
      addNote(problems, at, `the start script of ${service.name} is simulated in part: ${reason}`);
    else if (
      query === 'major' ||
      (option !== undefined && servers.length === 0 && (onlyConfigures || configures))
    )
      addNotChecked(
        problems,
        at,
        scriptItem(subjectOfCall(call) ?? `start of ${service.name}`),
        `the real cluster may differ after the start of ${service.name}: ${reason}`,
      );
  }
  if (servers.length > 0 && skipped.length > 0) reportCommandingLoop(container, at, problems);
  if (servers.length > 0) reportAofEdit(container, at, problems);
  if (onlyConfigures && !configures && !(failure?.why === 'ended' && failure.status === 0))
    warn(`${service.name} may send settings to the servers, but its simulated start sends none`);
  const isLost = servers.some(
    ({ sent }) =>
      sent?.isOwn === false &&
      !sent.isSaved &&
      changedSettings(sent.before, sent.after).some((name) => name !== 'replicaof'),
  );
  if (isLost)
    warn(
      `a restart of ${service.name} loses the settings that another container sends it; simulated restarts may keep them`,
    );
}

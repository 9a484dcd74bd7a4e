/** Probes, hooks and restarts run only in a simulation, but masking needs their passwords before that. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import { isCode, textsOf } from '../../domain/secrets/containerTexts.ts';
import { containersOf } from '../../domain/secrets/storedContainers.ts';
import { mayHavePassword } from '../../util/text/passwordSyntax.ts';
import { loadShell } from '../containers/live/loadShell.ts';
import { observePasswords } from '../containers/live/observePasswords.ts';
import { plainScriptOf } from '../containers/live/plainCommands.ts';
import type { ScriptAnswer, ScriptRequest, ScriptStart } from '../containers/scriptSteps.ts';
import { FileStores, locate } from './fileStores.ts';

/** Ends a script that waits for a server. */
const MAX_STEPS = 200;

/** The answer for a container that has its files and reaches no server. Null ends the script. */
function answerAlone(
  request: ScriptRequest,
  container: ContainerDefinition,
  stores: FileStores,
): ScriptAnswer | null {
  switch (request.do) {
    case 'read':
      return { kind: 'entry', entry: stores.read(locate(container, request.path)) };
    case 'list':
      return { kind: 'names', names: stores.list(locate(container, request.path)) };
    case 'write':
      stores.write(locate(container, request.path), request.entry);
      return { kind: 'done' };
    case 'sleep':
    case 'skip':
    case 'signal-server':
      return { kind: 'done' };
    case 'serve':
      return request.as === 'background' ? { kind: 'done' } : { kind: 'exited', status: 0 };
    case 'now':
      return { kind: 'time', wallUs: 0 };
    case 'resolve':
    case 'own-address':
      return { kind: 'names', names: ['127.0.0.1'] };
    case 'reverse':
    case 'own-name':
      return { kind: 'names', names: [container.hostname] };
    case 'query':
      return { kind: 'replies', replies: [], failure: 'refused' };
    default:
      return null;
  }
}

function runAlone(start: ScriptStart, stores: FileStores): void {
  const script = loadShell().startScript(start);
  let answer: ScriptAnswer | null = null;
  for (let steps = 0; steps < MAX_STEPS; steps++) {
    answer = answerAlone(script.next(answer, false)!.request, start.container, stores);
    if (answer === null) return;
  }
}

/** Each command once: the pods of a workload have the same ones. */
function laterStartsOf({ containerSetup, kubernetes }: Deployment): ScriptStart[] {
  const pods = kubernetes?.workloads.flatMap((workload) => workload.pods.slice(0, 1)) ?? [];
  const ofPods = pods.flatMap(({ containers }) => containers);
  return (containerSetup?.containers ?? []).flatMap((container) => {
    const own = ofPods.find((each) => each.container === container.name);
    const isInit = pods.some(({ initContainers }) => initContainers.includes(container.name));
    if (kubernetes !== undefined && own === undefined && !isInit) return [];
    const handlers = [
      own?.startupProbe,
      own?.livenessProbe,
      own?.readinessProbe,
      own?.postStart,
      own?.preStop,
    ];
    const starts = handlers.flatMap((each) =>
      each?.handler.kind === 'exec' ? [{ container, words: each.handler.command, isMain: false }] : [],
    );
    const isRestartable =
      container.firstStart !== undefined && !/-(?:server|sentinel)$/.test(container.command[0] ?? '');
    return isRestartable ? [...starts, { container, words: container.command, isMain: true }] : starts;
  });
}

/**
 * Runs each of those commands on the files of the first start, and remembers its passwords.
 * A second pass enters the branches that depend on a server's reply or on the pod.
 */
export function rememberLaterPasswords(deployment: Deployment): void {
  const starts = laterStartsOf(deployment).filter((start) => plainScriptOf(start) === null);
  if (starts.length === 0) return;
  const code = textsOf(containersOf(deployment)).filter(isCode);
  if (!code.some(({ text }) => mayHavePassword(text) || /key/i.test(text))) return;
  observePasswords(loadShell(), (found) => {
    for (const entersEveryBranch of [false, true]) {
      found.entersEveryBranch = entersEveryBranch;
      for (const start of starts) runAlone(start, new FileStores(deployment));
    }
  });
}

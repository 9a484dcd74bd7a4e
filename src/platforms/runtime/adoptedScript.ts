/**
 * A run begins with the containers past their start, so the state of their main scripts is not known. It matters
 * only when SIGTERM arrives or the node ends. It is then found by starting the container in a copy of the world.
 */
import type { Controller } from '../../engine/controller.ts';
import { copyState } from '../../engine/copyState.ts';
import { World } from '../../engine/world.ts';
import { NO_PORT } from '../../engine/worldPlan.ts';
import { type ContainerRuntime, RUNTIME, runtimeOf } from './containerRuntime.ts';
import { type ContainerScript, containerStateOf, runtimeStateOf } from './runtimeState.ts';

/** How long the script may take to start its node. */
const START_LIMIT_US = 60_000_000;
/** A script that still polls this long after starting its node is taken as supervising it. */
const SUPERVISING_AFTER_US = 15_000_000;

/** A copy without clients, which may be users' code, and without controllers or scripts. */
function quietCopyOf({ plan, state }: World): World {
  const isClient = (process: number) =>
    plan.programs[process]!.port === NO_PORT && !plan.programs[process]!.isContainer;
  const processes = state.processes.map((each, process) =>
    isClient(process) ? { ...each, state: null, disk: null } : each,
  );
  const runtime = { ...(state.controllers.get(RUNTIME) as object), scripts: new Map() };
  const copy = new World(
    plan,
    copyState({ ...state, processes, controllers: new Map([[RUNTIME, runtime]]) }),
  );
  for (let process = 0; process < processes.length; process++) if (isClient(process)) copy.kill(process);
  for (const container of runtimeStateOf(copy).containers.values()) {
    container.isAdopted = false;
    container.main = null;
  }
  return copy;
}

/** Returns the main script as it waits for its running node. Null if it does not get that far. */
export function findMainScript(
  world: World,
  container: string,
  createRuntime: (world: World) => Controller & ContainerRuntime,
): ContainerScript | null {
  const copy = quietCopyOf(world);
  copy.addController(RUNTIME, createRuntime);
  // The script may wait for a server that is down by now, such as the one in its own terminating pod.
  for (const [process, { port }] of copy.plan.programs.entries()) {
    if (port === NO_PORT) continue;
    copy.resume(process);
    copy.start(process);
  }
  runtimeOf(copy).kill(container);
  runtimeOf(copy).start(container);
  const { scripts } = runtimeStateOf(copy);
  const id = containerStateOf(copy, container).main!;
  let servedUs = Number.POSITIVE_INFINITY;
  while (scripts.has(id) && copy.nowUs < world.nowUs + START_LIMIT_US && copy.step()) {
    const script = scripts.get(id);
    if (script === undefined || !script.servers.some(({ node }) => node !== null)) continue;
    servedUs = Math.min(servedUs, copy.nowUs);
    const { request } = script.step!;
    if (request.do === 'serve' || request.do === 'wait-server') return script;
    const isSupervising =
      request.do === 'sleep' && copy.nowUs + request.durationUs > servedUs + SUPERVISING_AFTER_US;
    if (isSupervising) return script;
  }
  return null;
}

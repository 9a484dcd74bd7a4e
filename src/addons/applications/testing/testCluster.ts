/** The `cluster` object that a test's body receives. */

import type { EventName } from '../../../../models/events.ts';
import { groupsOf, NUMBERED_HOST } from '../../../domain/deployment/placement.ts';
import type { RunEvent } from '../../../domain/runResult/runDocument.ts';
import type { InjectedEntry } from '../../../domain/scenario/injectedEntry.ts';
import { mustBeAwaited } from '../../../library/awaitedCalls.ts';
import type { ConfiguredClusterRun, WaitForOptions } from '../../../library/clusterRun.ts';
import { markAsInjected } from '../../../library/injectedCommands.ts';
import type { RunEntry } from '../../../library/runEntry.ts';
import { timelineValueOf } from '../../../library/timelineValue.ts';
import { injectEntry } from '../../../simulation/run/injectEntry.ts';
import { type ClusterEvent, readSubscription } from '../../../simulation/view/clusterEvents.ts';
import type { RunSummary } from '../../../simulation/view/runSummary.ts';
import { RunView } from '../../../simulation/view/runView.ts';
import { durationUs } from '../../../util/parsing/options.ts';
import { processWide } from '../../../util/processWide.ts';
import { toMs } from '../../../util/time.ts';
import type { TestDuration } from './arguments.ts';
import { type Endpoint, type MasterSettings, masterSettings, nodeEndpoints } from './connectionSettings.ts';
import { isOutside, runInContext, type SimulatedContext, simulatedContext } from './runtime/context.ts';
import { SimulationError } from './runtime/simulationError.ts';
import type { ApplicationTestRun } from './runtime/testRun.ts';
import { type TestResult, testResultOf } from './testResult.ts';
import { testSummaryOf } from './testSummary.ts';
import { subscribe, type WaitOptions, waitForEvent } from './waitForEvent.ts';

/** The settings at the top level are those of the first master. */
export interface TestCluster
  extends MasterSettings,
    Pick<ConfiguredClusterRun, 'server' | 'sentinel' | 'on'> {
  /** The settings for each monitored master, by its name. */
  readonly masters: Readonly<Record<string, MasterSettings>>;
  /** The address of each server and Sentinel, for a direct connection. */
  readonly nodes: Readonly<Record<string, Endpoint>>;
  readonly seed: number;
  /** Virtual milliseconds since the start of the body. */
  readonly nowMs: number;
  /** The node that most Sentinels report as the master now. Default: of the first master name. */
  currentMaster(masterName?: string): string | null;
  /** Adds a fault, also as the text of `--fault`, or any other timeline entry. */
  inject(entry: RunEntry | InjectedEntry | string): void;
  sleep(duration: TestDuration): Promise<void>;
  /** Resolves with the next event of this name, such as `+switch-master`. */
  waitFor<Name extends EventName>(
    event: Name | readonly Name[],
    options?: WaitOptions & Pick<WaitForOptions<Name>, 'where'>,
  ): Promise<RunEvent & ClusterEvent<Name>>;
  waitFor(event: EventName | (string & {}) | readonly EventName[], options?: WaitOptions): Promise<RunEvent>;
  /**
   * Calls `code` on the host `name`, which timeline entries can then target. A new name is a new host; the name of
   * a node or of a scenario's client is its host.
   */
  app<Value>(name: string, code: () => Value): Value;
  /** Imports a module that creates its client on import: `cluster.load(() => import('./redis.js'))`. */
  load<Module>(importer: () => Module): Promise<Awaited<Module>>;
  /** Stops the virtual clock while `work` runs with real timers and sockets. */
  outside<Value>(work: () => Value): Promise<Awaited<Value>>;
  /** The figures of the body's writes. */
  summary(): RunSummary;
  /** The run result up to now. */
  result(): TestResult;
}

export const SPARE_HOSTS = 16;

export function contextOn(run: ApplicationTestRun, hostName: string): SimulatedContext {
  if (typeof hostName !== 'string' || !/^[\w][\w.-]*$/.test(hostName))
    throw new TypeError(
      `A host name consists of letters, digits, dots and dashes, unlike ${String(hostName)}.`,
    );
  // The option `hosts` gives these names, which tests were free to use before it did.
  if (!NUMBERED_HOST.test(hostName) && groupsOf(run.simulation.cluster.scenario.deployment).has(hostName))
    throw new TypeError(`${hostName} is a group of nodes. Name one of its nodes to run code on that host.`);
  const host = run.external.host(hostName);
  if (host === null)
    throw new SimulationError(
      `No host is left for ${hostName}.\nFix: for more than ${SPARE_HOSTS}, list them in the option apps.`,
    );
  run.addresses.clientHosts.add(host);
  return { run, hostName, host };
}

export function inject(run: ApplicationTestRun, value: unknown, source: string, isDrawn = false): void {
  const { simulation, external } = run;
  const entry = timelineValueOf(simulation, value, source, external.clientNames);
  const action = injectEntry(simulation, entry, source, external.clientNames);
  if (!isDrawn) markAsInjected(action);
  if (action !== null && 'words' in action) run.prepareFor(action.words[0] ?? '');
}

/** Modules that opened a connection while they were loaded, and the run that the connection belongs to. */
const connectedModules = processWide(
  'connected modules',
  () => new WeakMap<object, WeakRef<ApplicationTestRun>>(),
);

async function load<Module>(run: ApplicationTestRun, importer: () => Module): Promise<Awaited<Module>> {
  const known = run.connections.length;
  const module = await run.load(importer);
  // Libraries connect a few promises after their constructor has returned.
  await new Promise<void>((resolve) => run.loop.queue(resolve));
  if (typeof module !== 'object' || module === null) return module;
  if (connectedModules.has(module) && connectedModules.get(module)!.deref() !== run) {
    throw new SimulationError(
      'cluster.load() got a cached module, whose client belongs to an earlier simulation.\n' +
        'Fix: call vi.resetModules() or jest.resetModules() first, or import the module with a new query: ./redis.js?run=2.',
    );
  }
  if (run.connections.length > known) connectedModules.set(module, new WeakRef(run));
  return module;
}

export function createTestCluster(run: ApplicationTestRun, home: SimulatedContext): TestCluster {
  const { simulation } = run;
  const { cluster } = simulation;
  const view = new RunView(cluster, simulation.zeroUs);
  const caller = () => {
    const context = simulatedContext();
    return context?.run === run ? context : home;
  };
  /** A finished run has no clock. Code that it left behind just stops; anyone else is told. */
  const whileRunning = <Value>(name: string, act: () => Promise<Value>): Promise<Value> => {
    if (isOutside() && name !== 'outside')
      return Promise.reject(
        new SimulationError(
          `cluster.${name}() cannot be used inside cluster.outside(), which stops the clock.`,
        ),
      );
    if (!run.isOver) return mustBeAwaited(`cluster.${name}`, act(), run.unusedCalls);
    if (simulatedContext()?.run === run) return new Promise(() => {});
    return Promise.reject(
      new SimulationError(`cluster.${name}() was called after its simulation had ended.`),
    );
  };
  // Fresh objects for each reader, because clients reorder and extend the list that they are given.
  const settings = () => masterSettings(cluster, caller().host);
  return {
    ...settings()[0]!,
    get sentinels() {
      return settings()[0]!.sentinels;
    },
    get masters() {
      return Object.fromEntries(settings().map((each) => [each.masterName, each]));
    },
    get nodes() {
      return nodeEndpoints(cluster, caller().host);
    },
    seed: simulation.seed,
    get nowMs() {
      return toMs(simulation.nowUs);
    },
    currentMaster: (masterName) => view.currentMaster(masterName),
    server: (node) => view.server(node),
    sentinel: (node, masterName) => view.sentinel(node, masterName),
    summary: () => testSummaryOf(run),
    on(event, handler) {
      const context = caller();
      return subscribe(run, readSubscription(event, handler), (each) =>
        runInContext(context, () => handler(each as never)),
      );
    },
    inject(entry) {
      if (run.isOver)
        throw new SimulationError('cluster.inject() was called after its simulation had ended.');
      inject(run, entry, 'cluster.inject');
    },
    sleep: (duration) =>
      whileRunning('sleep', async () => {
        const sleepUs = durationUs(duration, 'cluster.sleep');
        run.timeLimit.onSleep(sleepUs);
        await new Promise<void>((resolve) => run.loop.after(sleepUs, resolve));
      }),
    waitFor: (event: string | readonly string[], options: WaitOptions = {}) =>
      whileRunning('waitFor', async () => waitForEvent(run, event, options)),
    app(name, code) {
      const value = runInContext(contextOn(run, name), code);
      if (!(value instanceof Promise)) return value;
      return mustBeAwaited('cluster.app', value, run.unusedCalls) as typeof value;
    },
    load: (importer) => whileRunning('load', () => runInContext(caller(), () => load(run, importer))),
    outside: (work) => whileRunning('outside', () => run.outside(work)),
    result: () => testResultOf(run),
  };
}

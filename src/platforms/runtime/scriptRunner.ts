/** Advances the scripts of containers, and serves their requests. */

import { below, bitsOf } from '../../../models/random.ts';
import { type ContainerDefinition, POD_ADDRESS } from '../../domain/deployment/platforms/containerSetup.ts';
import { KILLED_STATUS } from '../../engine/controller.ts';
import { type ScriptGap, scriptAssumption } from '../../simulation/run/scriptAssumptions.ts';
import { memoize, memoizeText } from '../../util/memoize.ts';
import { nextScriptStep } from '../containers/nextScriptStep.ts';
import type { ScriptAnswer, ScriptRequest, ScriptStart } from '../containers/scriptSteps.ts';
import { type AgentState, cancelQuery, sendQuery } from './agent.ts';
import type { PlacedContainer } from './containerIndex.ts';
import {
  type Attached,
  type ContainerScript,
  containerStateOf,
  runtimeStateOf,
  setRuntimeTimer,
} from './runtimeState.ts';
import { type StartContext, startServer } from './serverStart.ts';

type ScriptRequestOf<Name> = Extract<ScriptRequest, { do: Name }>;

/** What a script's requests mean for its container. */
export interface ScriptOwner {
  onExit(script: ContainerScript, status: number, output: string): void;
  onUnsimulated(script: ContainerScript, gap: ScriptGap): void;
  terminate(container: string): void;
}

/** The time that a program such as redis-cli takes to start. */
export const PROGRAM_START_US = 5_000;
/** A loop that queries without a pause is slowed down after so many queries, which bounds the cost of a run. */
const QUICK_QUERIES = 50;
const SLOW_QUERY_US = 200_000;
/** A script that makes this many requests in no time is in a loop that the simulation cannot leave. */
const MAX_INSTANT_STEPS = 5_000;

/** A sidecar's first sleep within these limits is taken as the period of its loop. */
const MIN_PERIOD_US = 10_000_000;
const MAX_PERIOD_US = 3_600_000_000;

const DONE: ScriptAnswer = { kind: 'done' };

const startsOf = memoize((_: ContainerDefinition) => {
  const byText = memoizeText(() => new Map<string, ScriptStart>());
  // A probe passes the same array each time, and may hold a long script.
  return memoize((words: readonly string[]) => byText(words.join('\0')));
});

/** Equal commands get the same object, under which the shell caches their steps. */
function scriptStartOf(
  definition: ContainerDefinition,
  { words, address, isMain, attached }: ContainerScript,
): ScriptStart {
  const starts = startsOf(definition)(words);
  const key = isMain || attached !== null ? JSON.stringify([address, isMain, attached?.command]) : address;
  if (!starts.has(key)) {
    const fill = (text: string) => text.replaceAll(POD_ADDRESS, address);
    const variables = Object.entries(definition.environment).map(([name, value]) => [name, fill(value)]);
    const changes = attached?.command.changes;
    const container = {
      ...definition,
      ...changes,
      command: definition.command.map(fill),
      environment: { ...Object.fromEntries(variables), ...changes?.environment },
    };
    const attachment = attached === null ? {} : { attachment: attached.command };
    starts.set(key, { container, words: words.map(fill), isMain, ...attachment });
  }
  return starts.get(key)!;
}

const NETWORK_REQUEST = /^(?:query|resolve|reverse|own-address)$/;

export class ScriptRunner {
  readonly #context: StartContext;
  readonly #owner: ScriptOwner;

  constructor(context: StartContext, owner: ScriptOwner) {
    this.#context = context;
    this.#owner = owner;
  }

  /** A container outside the world has the clock of the first machine. */
  #containerOf({ container, attached }: Pick<ContainerScript, 'container' | 'attached'>): PlacedContainer {
    const definition = attached?.outside;
    return definition == null
      ? this.#context.index.containers.get(container)!
      : { definition, machine: 0, agent: -1, nodes: [], runsCommand: false, isInit: false };
  }

  /** Registers a script without running it. */
  create(
    container: string,
    words: readonly string[],
    isMain: boolean,
    attached: Attached | null = null,
  ): ContainerScript {
    const { world } = this.#context;
    const state = runtimeStateOf(world);
    const { address } = world.state.machines[this.#containerOf({ container, attached }).machine]!;
    const script: ContainerScript = {
      id: ++state.lastId,
      container,
      words,
      address,
      isMain,
      answers: [],
      step: null,
      isTermPending: false,
      servers: [],
      written: new Set(),
      queriesSinceSleep: 0,
      needsPhase: false,
      orphan: null,
      attached,
    };
    state.scripts.set(script.id, script);
    return script;
  }

  /** Gives the script an answer later; null begins it. */
  resumeIn(afterUs: number, { id, answers }: ContainerScript, answer: ScriptAnswer | null): null {
    const timer = { kind: 'resume', script: id, step: answers.length, answer } as const;
    if (Number.isFinite(afterUs)) setRuntimeTimer(this.#context.world, Math.round(afterUs), timer);
    return null;
  }

  /** Forgets a script, and closes its connection. */
  cancel(script: ContainerScript): void {
    const { world } = this.#context;
    runtimeStateOf(world).scripts.delete(script.id);
    if (script.step?.request.do !== 'query' || script.attached?.outside) return;
    world.interact<AgentState>(this.#containerOf(script).agent, (state, host) =>
      cancelQuery(state, host, script.id),
    );
  }

  /** Runs a script until it has to wait. */
  resume(script: ContainerScript, first: ScriptAnswer | null): void {
    const { scripts } = runtimeStateOf(this.#context.world);
    const start = scriptStartOf(this.#containerOf(script).definition, script);
    if (first !== null) script.answers.push(first);
    for (let steps = 0; steps < MAX_INSTANT_STEPS; steps++) {
      const step = nextScriptStep(start, script.answers);
      script.step = step;
      if (script.orphan !== null && step.child !== script.orphan) {
        this.#owner.onExit(script, KILLED_STATUS, '');
        return;
      }
      if (script.isMain) this.#log(script, step.output ?? '');
      if (script.attached !== null) script.attached.output += step.output ?? '';
      const answer = this.answer(script);
      if (answer === null || !scripts.has(script.id)) return;
      script.answers.push(answer);
    }
    this.#owner.onUnsimulated(script, { reason: 'it loops without a pause', subject: 'busy loop' });
  }

  #log(script: ContainerScript, output: string): void {
    const { logs, nowUs, state } = this.#context.world;
    if (logs === null || output === '') return;
    const { agent, machine } = this.#containerOf(script);
    const wallUs = nowUs + state.machines[machine]!.clockOffsetUs;
    for (const line of output.replace(/\n$/, '').split('\n')) logs.push({ wallUs, process: agent, line });
  }

  /** Serves a script's current request. Null if the answer comes later. */
  answer(script: ContainerScript): ScriptAnswer | null {
    const { world, files } = this.#context;
    const { definition, machine } = this.#containerOf(script);
    const { request, trapsTerm } = script.step!;
    if (trapsTerm && script.isTermPending) {
      script.isTermPending = false;
      return { kind: 'terminated' };
    }
    const host = request.do === 'query' ? request.host : request.do === 'resolve' ? request.name : '';
    if (definition.otherHosts?.includes(host)) {
      this.#owner.onUnsimulated(script, {
        reason: `it contacts ${host}, which is not simulated`,
        subject: host,
      });
      return null;
    }
    if (script.attached?.outside && NETWORK_REQUEST.test(request.do)) {
      this.#owner.onUnsimulated(script, {
        reason: `it uses the network of ${definition.name}, which is not simulated`,
      });
      return null;
    }
    switch (request.do) {
      case 'delegate':
        return null;
      case 'skip':
        if (script.attached !== null) return null;
        runtimeStateOf(world).assumptions.add(
          scriptAssumption(`a command of ${definition.name}`, request, 'succeed'),
        );
        return DONE;
      case 'sleep':
        if (request.durationUs < 1) return DONE;
        script.queriesSinceSleep = 0;
        return this.resumeIn(this.#sleepUs(script, request.durationUs), script, DONE);
      case 'now':
        return { kind: 'time', wallUs: world.nowUs + world.state.machines[machine]!.clockOffsetUs };
      case 'resolve': {
        const { addresses, durationUs } = this.#lookUp(script, request.name);
        return this.resumeIn(this.#programStartUs(script) + durationUs, script, {
          kind: 'names',
          names: addresses,
        });
      }
      case 'reverse': {
        const names = world.namesOf(machine, request.name);
        return this.resumeIn(this.#programStartUs(script), script, { kind: 'names', names });
      }
      case 'own-address':
        return { kind: 'names', names: [script.address] };
      case 'own-name':
        return {
          kind: 'names',
          names: [world.podNetwork === null ? definition.hostname : world.fullNameOf(machine)],
        };
      case 'query':
        return this.#query(script, request);
      case 'read':
        return { kind: 'entry', entry: files.read(definition, request.path) };
      case 'list':
        return { kind: 'names', names: files.list(definition, request.path) };
      case 'write':
        files.write(definition, request.path, request.entry);
        script.written.add(request.path);
        return DONE;
      case 'serve':
        return this.#serve(script, request);
      case 'wait-server':
        return takeExit(script) ?? this.resumeIn(request.timeoutUs ?? Number.POSITIVE_INFINITY, script, DONE);
      case 'signal-server':
        this.#signal(script, request);
        return DONE;
      case 'exit':
        if (request.result !== undefined) script.attached!.end = request.result;
        this.#owner.onExit(script, request.status, request.output);
        return null;
      case 'unsimulated':
        this.#owner.onUnsimulated(script, request);
        return null;
    }
  }

  #sleepUs(script: ContainerScript, durationUs: number): number {
    if (!script.needsPhase || durationUs < MIN_PERIOD_US || durationUs > MAX_PERIOD_US) return durationUs;
    script.needsPhase = false;
    return below(bitsOf(this.#context.world.state.seed, `${script.container}/phase`), Math.round(durationUs));
  }

  /** A container finds its own hostname in /etc/hosts. */
  #lookUp(script: ContainerScript, name: string) {
    const { definition, machine } = this.#containerOf(script);
    return this.#context.world.lookUp(machine, name === definition.hostname ? script.address : name);
  }

  #programStartUs(script: ContainerScript): number {
    return ++script.queriesSinceSleep > QUICK_QUERIES ? SLOW_QUERY_US : PROGRAM_START_US;
  }

  #query(script: ContainerScript, { host, timeoutUs }: ScriptRequestOf<'query'>): null {
    const startUs = this.#programStartUs(script);
    const { addresses, durationUs } = this.#lookUp(script, host);
    const [address] = addresses;
    const fail = (afterUs: number, failure: 'timed-out' | 'unresolvable') =>
      this.resumeIn(startUs + afterUs, script, { kind: 'replies', replies: [], failure });
    if (timeoutUs !== null && durationUs >= timeoutUs) return fail(timeoutUs, 'timed-out');
    if (address === undefined) return fail(durationUs, 'unresolvable');
    const timer = {
      kind: 'connect',
      script: script.id,
      step: script.answers.length,
      address,
      spentUs: durationUs,
    } as const;
    setRuntimeTimer(this.#context.world, startUs + durationUs, timer);
    return null;
  }

  /** Sends the query that a script waits for, once its hostname is resolved. */
  connect(script: ContainerScript, address: string, spentUs: number): void {
    const request = script.step!.request as ScriptRequestOf<'query'>;
    const timeoutUs = request.timeoutUs === null ? null : request.timeoutUs - spentUs;
    this.#context.world.interact<AgentState>(this.#containerOf(script).agent, (state, host) =>
      sendQuery(state, host, script.id, script.answers.length, { ...request, host: address, timeoutUs }),
    );
  }

  #serve(script: ContainerScript, request: ScriptRequestOf<'serve'>): ScriptAnswer | null {
    const start = script.isMain
      ? startServer(this.#context, this.#containerOf(script), request)
      : ({ kind: 'unsimulated', reason: 'it starts a server' } as const);
    if (start.kind === 'unsimulated') {
      this.#owner.onUnsimulated(script, start);
      return null;
    }
    const isBackground = request.as === 'background';
    if (start.kind === 'refused') {
      script.servers.push({ node: null, status: isBackground ? 1 : null });
      return this.resumeIn(PROGRAM_START_US, script, isBackground ? DONE : { kind: 'exited', status: 1 });
    }
    script.servers.push({ node: start.node.name, status: null });
    containerStateOf(this.#context.world, script.container).hasServed = true;
    if (isBackground) return DONE;
    return start.isDaemon ? { kind: 'exited', status: 0 } : null;
  }

  #signal(script: ContainerScript, { signal, server }: ScriptRequestOf<'signal-server'>): void {
    const { world } = this.#context;
    if (server === 'main') {
      // The kernel shields PID 1 from a SIGKILL that comes from its own container.
      if (signal === 'TERM') this.#owner.terminate(script.container);
      return;
    }
    for (const { name, process } of this.#containerOf(script).nodes) {
      if (server !== 'all' && script.servers[server]?.node !== name) continue;
      // A process that is still starting has no signal handler yet.
      if (signal === 'KILL' || world.state.processes[process]!.status === 'booting') world.kill(process);
      else world.signal(process, 'TERM');
    }
  }

  /** Tells a main script that a node which it started has ended. */
  onNodeEnded(script: ContainerScript, node: string, status: number): void {
    const server = script.servers.find((each) => each.node === node);
    if (server === undefined) return;
    server.node = null;
    const request = script.step?.request;
    if (request?.do === 'serve' && server === script.servers.at(-1)) {
      this.resume(script, { kind: 'exited', status });
      return;
    }
    server.status = status;
    if (request?.do === 'wait-server') this.resume(script, takeExit(script));
  }
}

/** The end of a background server that the script has not been told yet. */
function takeExit({ servers }: ContainerScript): ScriptAnswer | null {
  const server = servers.findIndex(({ status }) => status !== null);
  if (server < 0) return null;
  const status = servers[server]!.status!;
  servers[server]!.status = null;
  return { kind: 'exited', status, server };
}

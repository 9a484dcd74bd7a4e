/** The simulated Docker host for `rehearse` and `shell`: its files, containers, shell and command history. */

import { posix } from 'node:path';
import { NOT_SIMULATED_MARKER } from '../../../../models/connection/notSimulated.ts';
import { plainPortOf, tlsOf } from '../../../../models/tls.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import { parseCli } from '../../../domain/redis-cli/cliOptions.ts';
import type { ComposeService } from '../../../input/compose/composeProject.ts';
import { type ContainerFiles, writeFile } from '../../../platforms/containers/containerFiles.ts';
import { currentMaster, masterReportedBy, runningSentinels } from '../../../simulation/run/nodeRoles.ts';
import { type CliEnvironment, runRedisCli } from '../console/redisCli.ts';
import { type CommandEffects, observeEffects } from './commandEffects.ts';
import type { DockerRuntime } from './containers/dockerRuntime.ts';
import { EditedFiles } from './containers/editedFiles.ts';
import type { RunningContainer } from './containers/runningContainer.ts';
import type { GapReach, SimulationGap } from './gaps.ts';
import type { HostSetting, ServerRun } from './hostSetting.ts';
import {
  type CommandCall,
  type CommandResult,
  type ShellCommand,
  successResult,
} from './shell/hostCommand.ts';
import type { HostSession } from './shell/hostSession.ts';

/** An executed command that changed or queried the cluster. */
export interface CommandRecord extends CommandEffects {
  /** The position in the command history. */
  readonly index: number;
  readonly command: string;
  readonly args: readonly string[];
  /** The node on which redis-cli ran. Null if the command did not run on a node. */
  readonly from: string | null;
  readonly result: CommandResult;
  readonly isCondition: boolean;
}

const SETTLE_MS = 3_000;
const WATCH_TIMEOUT_MS = 60_000;

export class DockerHost {
  readonly runtime: DockerRuntime;
  readonly folder: string;
  readonly files: ContainerFiles;
  readonly shell: HostSession;
  readonly records: CommandRecord[] = [];
  readonly setting: HostSetting;
  readonly gaps: SimulationGap[] = [];
  readonly editedFiles: EditedFiles;
  /** Containers and ports (`port 80`) that commands created outside the simulation, each with the reason. */
  readonly foreignNames = new Map<string, string>();
  readonly createdNetworks = new Set<string>();
  /** The `docker run` commands that would have started a server. */
  readonly serverRuns: ServerRun[] = [];
  /** For each `docker compose up`: its files, or null for the simulated project. */
  readonly composeStarts: (readonly string[] | null)[] = [];
  /** The configuration files that had been written before the first `up` of the simulated project. */
  filesAtFirstStart: ReadonlyMap<string, string> | null = null;
  /** True once a command would have downloaded source code, which brings its own Makefile. */
  hasDownloadedSources = false;
  /** Set while a background job runs. */
  onCliWaiting: CliEnvironment['onWaiting'];
  readonly #profiles = new Set<string>();

  /** `reload` loads the deployment again, to pick up edited files. */
  constructor(
    runtime: DockerRuntime,
    folder: string,
    files: ContainerFiles,
    shellOf: (host: DockerHost) => HostSession,
    reload: () => Deployment,
    setting: HostSetting,
  ) {
    this.setting = setting;
    this.runtime = runtime;
    this.folder = folder;
    this.files = files;
    this.editedFiles = new EditedFiles(runtime, files, reload);
    runtime.onStart = (node) => this.editedFiles.beforeStart(node);
    this.shell = shellOf(this);
  }

  /** Returns the paths that a relative path may mean, the literal one first. */
  pathsFor(path: string, cwd: string): string[] {
    return [cwd, ...(this.setting.searchFolders ?? [])].map((folder) => posix.resolve(folder, path));
  }

  addFile(path: string, text: string | undefined): void {
    if (text !== undefined) writeFile(this.files, path, text);
  }

  networkNames(): readonly string[] {
    return [...this.runtime.networkNames(), ...this.createdNetworks];
  }

  /** Whether the container stands for a `docker run` command, so that Compose does not know it. */
  isRunByHand({ service }: RunningContainer): boolean {
    return [...(this.setting.runServices?.values() ?? [])].includes(service.name);
  }

  /** Notes a command that could not be followed, and lets it succeed without output. */
  notFollowed(reason: string, reach: GapReach, isUsed = false, subject?: string): CommandResult {
    this.gaps.push({ reason, subject, reach, recordCount: this.records.length, isUsed });
    return successResult();
  }

  notSimulated(command: string, reach: GapReach = 'output'): CommandResult {
    return this.notFollowed(`sentinelsim does not simulate ${command}`, reach, false, command);
  }

  /** Explains why nothing is known of the programs in a container without nodes. */
  unknownContentsOf({ service }: RunningContainer): string {
    return this.setting.absentServices?.get(service.name) ?? `sentinelsim does not simulate ${service.name}`;
  }

  /** Notes that a command acts on servers that are left out of the simulation. */
  noteAbsent(containers: readonly RunningContainer[]): void {
    const absent = containers.filter(({ service }) => this.setting.absentServices?.has(service.name));
    if (absent.length > 0 && absent.length === containers.length)
      this.notFollowed(this.unknownContentsOf(absent[0]!), 'output');
  }

  activateProfile(profile: string): void {
    this.#profiles.add(profile);
  }

  isActive({ profiles, name }: ComposeService): boolean {
    return (
      profiles.length === 0 ||
      profiles.some((each) => this.#profiles.has(each)) ||
      this.runtime.project?.services.some((service) => service.name === name) === true ||
      this.runtime.containers.some(
        (container) => container.service.name === name && container.nodes.length > 0,
      )
    );
  }

  /** Runs redis-cli on the node `from`, or on the host if `from` is undefined, and records the call. */
  cli(
    from: string | undefined,
    command: string,
    { args, stdin, env, isCondition, remainingUs = Infinity }: CommandCall,
    tty: boolean,
    version: ServerVersion | null = null,
  ): CommandResult {
    const parsed = parseCli(args, undefined);
    const usesTls = 'options' in parsed && parsed.options.usesTls;
    if (usesTls && !this.runtime.deployment.redis.some(({ config }) => tlsOf(config)?.port))
      return this.notSimulated(`${command} --tls against servers without a tls-port`, 'data');
    const finish = this.#observe();
    const result = runRedisCli(this.runtime.simulation, from, args, {
      stdin,
      tty,
      env,
      version,
      onWaiting: this.onCliWaiting,
      ...(remainingUs === Infinity ? {} : { timeoutMs: remainingUs / 1000 }),
    });
    if (result.unsimulated !== undefined)
      return this.notSimulated(`${command} ${result.unsimulated}`, 'data');
    this.runtime.advance(0);
    if (usesTls)
      this.notFollowed(`sentinelsim does not simulate the handshake of ${command} --tls`, 'data', true);
    else if (this.runtime.deployment.redis.some(({ config }) => plainPortOf(config) === 0))
      this.notFollowed(
        `${command} lacks --tls, and a real server that accepts only TLS would close the connection`,
        'data',
        true,
      );
    const unsimulated = new RegExp(`ERR (${NOT_SIMULATED_MARKER} [^,\\n]*)`).exec(
      result.stdout + result.stderr,
    )?.[1];
    if (unsimulated !== undefined) this.notFollowed(unsimulated, 'data', true);
    this.record(command, args, from ?? null, result, isCondition, finish());
    return result;
  }

  #observe(): () => CommandEffects {
    return observeEffects(this.runtime, (container) => this.isRunByHand(container));
  }

  record(
    command: string,
    args: readonly string[],
    from: string | null,
    result: CommandResult,
    isCondition: boolean,
    effects: CommandEffects = this.#observe()(),
  ): void {
    this.records.push({
      index: this.records.length,
      command,
      args,
      from,
      result,
      isCondition,
      ...effects,
    });
  }

  /**
   * Wraps a command so that each call is added to the command history. If a nested command (redis-cli under
   * `docker exec`, say) was recorded or not followed, the outer call is left out as a duplicate.
   */
  withRecording(name: string, command: ShellCommand): ShellCommand {
    return this.withGapUse(async (call) => {
      const recordCount = this.records.length;
      const gapCount = this.gaps.length;
      const finish = this.#observe();
      const result = await command(call);
      const isFollowed = this.gaps
        .slice(gapCount)
        .every(({ reach }) => reach === 'detail' || reach === 'partial');
      if (this.records.length === recordCount && isFollowed)
        this.record(name, call.args, null, result, call.isCondition, finish());
      return result;
    });
  }

  /** Wraps a command so that its gaps tell whether the script uses its result. */
  withGapUse(command: ShellCommand): ShellCommand {
    return async (call) => {
      const gapCount = this.gaps.length;
      const result = await command(call);
      if (call.isCondition || call.isStdoutTty === false)
        for (const gap of this.gaps.slice(gapCount)) gap.isUsed = true;
      return result;
    };
  }

  /** Whether the master reported by each running Sentinel is up and has the master role. */
  isSettled(): boolean {
    const { cluster } = this.runtime.simulation;
    return runningSentinels(cluster).every(
      (sentinel) => sentinel.state === null || this.#isLiveMaster(masterReportedBy(cluster, sentinel)),
    );
  }

  #isLiveMaster(node: string | undefined): boolean {
    return (
      node !== undefined && this.runtime.isUp(node) && this.runtime.stateOf(node)?.config?.replicaof === null
    );
  }

  /**
   * Advances time until the cluster has settled, for up to about a minute, like a user who watches `logs -f`.
   */
  waitUntilSettled(): void {
    this.runtime.advance(SETTLE_MS * 1000);
    if (this.runtime.advanceUntil(() => this.isSettled(), WATCH_TIMEOUT_MS))
      this.runtime.advance(SETTLE_MS * 1000);
  }

  master(): string | null {
    return currentMaster(this.runtime.simulation.cluster);
  }
}

/** The simulated Docker host for `rehearse` and `shell`: its files, containers, shell and command history. */
import { posix } from 'node:path';
import type { ContainerFiles } from '../../containers/containerFiles.ts';
import { createBashFileSystem } from '../../containers/shell/bashFileSystem.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ComposeService } from '../../input/compose/composeProject.ts';
import { runRedisCli } from '../../simulation/console/redisCli.ts';
import { currentMaster, masterReportedBy, runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { ContainerShells } from './commands/containerShells.ts';
import { currentMastersOf } from './containers/clusterSnapshot.ts';
import { DataFiles } from './containers/dataFiles.ts';
import type { DockerRuntime } from './containers/dockerRuntime.ts';
import { EditedFiles } from './containers/editedFiles.ts';
import { createHostFiles, hostPathOf, LAYERS_FOLDER } from './containers/fileSystems.ts';
import { HealthMonitor, type HealthProbe } from './containers/healthMonitor.ts';
import type { RunningContainer } from './containers/runningContainer.ts';
import { type CommandCall, type CommandResult, type ShellCommand, successResult } from './shell/command.ts';
import { Shell } from './shell/shell.ts';

/** An executed command that changed or queried the cluster. */
export interface CommandRecord {
  readonly command: string;
  readonly args: readonly string[];
  /** The node on which redis-cli ran. Null if the command did not run on a node. */
  readonly from: string | null;
  readonly result: CommandResult;
  readonly isCondition: boolean;
  /** When the command started, and the master node for each master name at that time. */
  readonly atMs: number;
  readonly masters: ReadonlyMap<string, string>;
}

type CallStart = Pick<CommandRecord, 'atMs' | 'masters'>;

const SETTLE_MS = 3_000;
const WATCH_TIMEOUT_MS = 60_000;

/**
 * Guesses a Sentinel's config file from its container's command line. As in Docker, an entrypoint set on the
 * service discards the image's default command.
 */
function configPathOf({ service, image }: RunningContainer): string {
  const { entrypoint, command } = service;
  const defaultCommand = entrypoint == null ? image?.command : [];
  const args = [
    ...(entrypoint?.words ?? image?.entrypoint ?? []),
    ...(command?.words ?? defaultCommand ?? []),
  ];
  return (
    args
      .join(' ')
      .match(/[\w./-]+\.conf\b/g)
      ?.at(-1) ?? '/etc/sentinel.conf'
  );
}

/** Factories for the host's commands, a container's commands and the health check runner. */
export interface CommandFactories {
  host(host: DockerHost): Readonly<Record<string, ShellCommand>>;
  /**
   * Returns the commands available in `container`. If it is null, returns those of a one-off container
   * (`docker run`) on `network`.
   */
  inside(
    host: DockerHost,
    container: RunningContainer | null,
    network: string,
  ): Readonly<Record<string, ShellCommand>>;
  probe(host: DockerHost): HealthProbe;
}

export class DockerHost {
  readonly runtime: DockerRuntime;
  readonly folder: string;
  readonly files: ContainerFiles;
  readonly data: DataFiles;
  readonly shell: Shell;
  readonly records: CommandRecord[] = [];
  /** The commands that were called but are not simulated. */
  readonly unsimulated: string[] = [];
  readonly health: HealthMonitor;
  readonly containerShells: ContainerShells;
  readonly #profiles = new Set<string>();
  /**
   * Iterations of `while true` loops so far, counted so that such loops can be ended. `rehearse` resets the
   * count for each runbook line.
   */
  loopIterations = 0;

  /** `reload` loads the deployment again, to pick up edited files. */
  constructor(runtime: DockerRuntime, folder: string, factories: CommandFactories, reload: () => Deployment) {
    this.runtime = runtime;
    this.folder = folder;
    this.files = createHostFiles(folder);
    const commands = factories.host(this);
    const commandNames = new Set(Object.keys(commands));
    const fs = createBashFileSystem(this.files, (name) => commandNames.has(name));
    this.containerShells = new ContainerShells({
      runtime,
      files: this.files,
      fs,
      unsimulated: this.unsimulated,
      commandsIn: (container, network) => factories.inside(this, container, network),
    });
    this.data = new DataFiles(runtime, this.files, (node, path) => {
      const container = runtime.containerOf(node);
      return container === undefined ? posix.join('/var/lib/redis', node) : this.hostPath(container, path);
    });
    const editedFiles = new EditedFiles(runtime, this.files, reload);
    runtime.onStart = (node) => {
      editedFiles.beforeStart(node);
      this.data.beforeStart(node);
    };
    this.health = new HealthMonitor(runtime, factories.probe(this));
    runtime.onPoll = () => this.health.tick();
    runtime.onAdvanced = () => this.data.refresh();
    this.data.refresh();
    this.shell = new Shell({
      fs,
      cwd: folder,
      env: { HOME: '/root', USER: 'root', PWD: folder },
      commands,
    });
  }

  hostPath(container: RunningContainer, path: string): string {
    return hostPathOf(container, posix.resolve('/', path), (volume) => this.runtime.volumeName(volume));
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

  /** Stops and removes containers. Their data is lost unless it is on a volume or bind mount. */
  remove(containers: readonly RunningContainer[]): void {
    this.runtime.stop(containers, null);
    for (const container of containers) {
      container.isRemoved = true;
      for (const node of container.nodes) {
        this.runtime.clearLayer(node);
        const folder = this.data.folderOf(node) ?? this.hostPath(container, configPathOf(container));
        if (!folder.startsWith(LAYERS_FOLDER)) continue;
        this.data.deleteFiles(node);
        this.runtime.resetDisk(node);
      }
    }
  }

  /** Runs redis-cli on the node `from`, or on the host if `from` is undefined, and records the call. */
  cli(
    from: string | undefined,
    command: string,
    { args, stdin, env, isCondition }: CommandCall,
    tty: boolean,
  ): CommandResult {
    const start = this.#now();
    const result = runRedisCli(this.runtime.simulation, from, args, { stdin, tty, env: { ...env } });
    if (result.unsimulated !== undefined) {
      this.unsimulated.push(`${command} --${result.unsimulated.replace(/^-+/, '')}`);
      return successResult();
    }
    this.runtime.advance(0);
    this.record(command, args, from ?? null, result, isCondition, start);
    return result;
  }

  #now(): CallStart {
    return { atMs: this.runtime.nowMs, masters: currentMastersOf(this.runtime) };
  }

  record(
    command: string,
    args: readonly string[],
    from: string | null,
    result: CommandResult,
    isCondition: boolean,
    start: CallStart = this.#now(),
  ): void {
    this.records.push({ command, args, from, result, isCondition, ...start });
  }

  /**
   * Wraps a command so that each call is added to the command history. If a nested command (redis-cli under
   * `docker exec`, say) was recorded or listed in `unsimulated`, the outer call is left out as a duplicate.
   */
  withRecording(name: string, command: ShellCommand): ShellCommand {
    return async (call) => {
      const recordCount = this.records.length;
      const unsimulatedCount = this.unsimulated.length;
      const start = this.#now();
      const result = await command(call);
      if (this.records.length === recordCount && this.unsimulated.length === unsimulatedCount)
        this.record(name, call.args, null, result, call.isCondition, start);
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

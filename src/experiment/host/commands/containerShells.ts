/** Runs commands in container shells, for `docker exec`, `docker run` and `docker compose run`. */
import { posix } from 'node:path';
import type { IFileSystem } from 'just-bash/browser';
import { type ContainerFiles, makeFolder, writeFile } from '../../../containers/containerFiles.ts';
import { scriptCommand } from '../../../util/text/shellCommand.ts';
import type { DockerRuntime } from '../containers/dockerRuntime.ts';
import {
  createContainerFileSystem,
  type Mounts,
  mountsOf,
  VOLUMES_FOLDER,
} from '../containers/fileSystems.ts';
import { hasProgram } from '../containers/imagePrograms.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import { type CommandResult, errorResult, type ShellCommand, successResult } from '../shell/command.ts';
import { Shell } from '../shell/shell.ts';
import type { ShellHooks } from '../shell/supportCommands.ts';

export interface ContainerRunOptions {
  readonly stdin: string;
  readonly tty: boolean;
  readonly isStdoutTty: boolean;
  readonly env: Readonly<Record<string, string>>;
  readonly isDetached?: boolean;
}

interface ImageRunOptions extends ContainerRunOptions {
  readonly volumes: readonly string[];
  readonly network: string;
  readonly cwd: string;
}

/** The parts of the Docker host that container shells need. */
interface HostContext {
  readonly runtime: DockerRuntime;
  readonly files: ContainerFiles;
  /** The host's files as a shell file system. */
  readonly fs: IFileSystem;
  readonly hooks: ShellHooks;
  /** Called before a command runs in a container of a service. */
  noteExec(container: RunningContainer, command: readonly string[]): void;
  /**
   * Returns the commands available in `container`. If it is null, returns those of a one-off container
   * (`docker run`) on `network`.
   */
  commandsIn(container: RunningContainer | null, network: string): Readonly<Record<string, ShellCommand>>;
}

/** Creates the files of a new container, with the standard folders. */
function createContainerFiles(mounts: ContainerFiles['mounts']): ContainerFiles {
  const files: ContainerFiles = { image: new Map(), mounts, written: new Map(), read: new Set() };
  for (const path of ['/tmp', '/data', '/etc', '/dev']) makeFolder(files, path, true);
  return files;
}

export class ContainerShells {
  readonly #context: HostContext;
  readonly #shells = new Map<RunningContainer, Shell>();

  constructor(context: HostContext) {
    this.#context = context;
  }

  #shellOf(container: RunningContainer): Shell {
    const cached = this.#shells.get(container);
    if (cached !== undefined) return cached;
    const shell = this.shellIn(container, this.#context.commandsIn(container, ''), this.#context.hooks);
    this.#shells.set(container, shell);
    return shell;
  }

  /** Creates a shell in a container with the given commands. */
  shellIn(
    container: RunningContainer,
    commands: Readonly<Record<string, ShellCommand>>,
    hooks?: ShellHooks,
  ): Shell {
    const files = createContainerFiles(container.service.mounts.filter(({ content }) => content !== null));
    writeFile(files, '/etc/hostname', `${container.place.hostname}\n`);
    const mounts = mountsOf(container, (volume) => this.#context.runtime.volumeName(volume));
    return this.#createShell(files, mounts, commands, hooks, container.service.workingFolder, {
      ...Object.fromEntries([...(container.image?.environment ?? []), ...container.service.environment]),
      HOSTNAME: container.place.hostname,
    });
  }

  #createShell(
    files: ContainerFiles,
    mounts: Mounts,
    commands: Readonly<Record<string, ShellCommand>>,
    hooks: ShellHooks | undefined,
    folder: string | null,
    env: Record<string, string>,
  ): Shell {
    const commandNames = new Set<string>();
    return new Shell({
      fs: createContainerFileSystem(files, this.#context.fs, mounts, (name) => commandNames.has(name)),
      cwd: folder ?? '/data',
      env,
      commands,
      commandNames,
      ...(hooks === undefined ? {} : { hooks }),
    });
  }

  /** Runs a command in a running container, like `docker exec`. */
  async exec(
    container: RunningContainer,
    command: readonly string[],
    options: ContainerRunOptions,
  ): Promise<CommandResult> {
    if (container.restarts.atMs !== null)
      return errorResult(
        `Error response from daemon: Container ${container.id} is restarting, wait until the container is running`,
      );
    if (!this.#context.runtime.isRunning(container))
      return errorResult(`Error response from daemon: container ${container.id} is not running`);
    if (container.isPaused)
      return errorResult(
        `Error response from daemon: container ${container.name} is paused, unpause the container before exec`,
      );
    const [name = ''] = command;
    if (!hasProgram(container.image, name)) {
      return errorResult(
        `OCI runtime exec failed: exec failed: unable to start container process: exec: "${name}": executable file not found in $PATH: unknown`,
        127,
      );
    }
    this.#context.noteExec(container, [...command, options.stdin]);
    return this.#runInShell(this.#shellOf(container), command, options);
  }

  /** Runs a command in a new shell, for a container whose files and variables change between calls. */
  runIn(
    container: RunningContainer,
    command: readonly string[],
    options: ContainerRunOptions,
  ): Promise<CommandResult> {
    return this.#runInShell(
      this.shellIn(container, this.#context.commandsIn(container, ''), this.#context.hooks),
      command,
      options,
    );
  }

  async #runInShell(
    shell: Shell,
    command: readonly string[],
    { stdin, tty, env }: ContainerRunOptions,
  ): Promise<CommandResult> {
    const [name = '', ...args] = command;
    const isShell = /^(?:\/bin\/)?(?:ba|a|da)?sh$/.test(name);
    const callEnv = { ...env, ...(tty ? { SIM_TTY: '1' } : { SIM_PIPED: '1' }) };
    if (isShell && args.length === 0)
      return stdin === '' ? successResult() : shell.runIsolated(stdin, '', callEnv);
    const { stdout, ...rest } = await shell.runIsolated(
      scriptCommand(isShell ? ['sh', ...args] : command),
      stdin,
      stdin === '' ? callEnv : { ...callEnv, SIM_FED: '1' },
    );
    return { ...rest, stdout: tty ? stdout.replace(/\r?\n/g, '\r\n') : stdout };
  }

  /** Runs a command in a one-off container, like `docker run`. */
  async runImage(command: readonly string[], options: ImageRunOptions): Promise<CommandResult> {
    const mounts = new Map(
      options.volumes.map((text) => {
        const [from = '', to = from] = text.split(':');
        const path = /^[./~]/.test(from)
          ? posix.resolve(options.cwd, from)
          : posix.join(VOLUMES_FOLDER, from, '_data');
        makeFolder(this.#context.files, path, true);
        return [posix.resolve('/', to), path] as const;
      }),
    );
    return this.#runOneOff(mounts, command, options, options.network);
  }

  /** Runs a command in a one-off container of a service, like `docker compose run`. */
  async runService(
    container: RunningContainer,
    command: readonly string[],
    options: ContainerRunOptions & { readonly cwd: string },
  ): Promise<CommandResult> {
    const mounts = mountsOf(container, (volume) => this.#context.runtime.volumeName(volume));
    this.#context.noteExec({ ...container, nodes: [] }, [...command, options.stdin]);
    const [network = ''] = container.place.addresses.keys();
    const env = { ...Object.fromEntries(container.service.environment), ...options.env };
    return this.#runOneOff(
      mounts,
      command,
      { ...options, env },
      this.#context.runtime.project?.networkNames.get(network) ?? 'host',
    );
  }

  #runOneOff(
    mounts: Mounts,
    command: readonly string[],
    options: ContainerRunOptions,
    network: string,
  ): Promise<CommandResult> {
    const files = createContainerFiles([]);
    return this.#runInShell(
      this.#createShell(
        files,
        mounts,
        this.#context.commandsIn(null, network),
        this.#context.hooks,
        null,
        {},
      ),
      command,
      options,
    );
  }
}

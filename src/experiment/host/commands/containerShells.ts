/** The shells of containers, and what is run in them: `docker exec`, `docker run`, `docker compose run`. */
import { posix } from 'node:path';
import type { IFileSystem } from 'just-bash/browser';
import { type ContainerFiles, makeFolder, writeFile } from '../../../input/docker/files.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import type { RunningContainer } from '../containers/box.ts';
import { containerFiles, type Mounts, mountsOf, VOLUMES } from '../containers/files.ts';
import { hasProgram } from '../containers/programs.ts';
import type { DockerRuntime } from '../containers/site.ts';
import { type Answer, type Command, failed, printed } from '../shell/call.ts';
import { Shell } from '../shell/shell.ts';

export interface RunOptions {
  readonly stdin: string;
  readonly tty: boolean;
  readonly isShown: boolean;
  readonly env: Readonly<Record<string, string>>;
  readonly isDetached?: boolean;
}

interface ImageOptions extends RunOptions {
  readonly volumes: readonly string[];
  readonly network: string;
  readonly cwd: string;
}

/** The host that they stand on. */
interface Ground {
  readonly site: DockerRuntime;
  readonly files: ContainerFiles;
  /** The same files, as a shell sees them. */
  readonly fs: IFileSystem;
  /** Programs that are not followed. */
  readonly unfollowed: string[];
  /** The commands that there are in a container; null: in one that runs beside the deployment, on `network`. */
  commandsIn(box: RunningContainer | null, network: string): Readonly<Record<string, Command>>;
}

/** The files of a new container: the folders that each has. */
function ownFiles(mounts: ContainerFiles['mounts']): ContainerFiles {
  const own: ContainerFiles = { image: new Map(), mounts, written: new Map(), read: new Set() };
  for (const path of ['/tmp', '/data', '/etc', '/dev']) makeFolder(own, path, true);
  return own;
}

export class ContainerShells {
  readonly #ground: Ground;
  readonly #shells = new Map<RunningContainer, Shell>();

  constructor(ground: Ground) {
    this.#ground = ground;
  }

  #shellOf(box: RunningContainer): Shell {
    const known = this.#shells.get(box);
    if (known !== undefined) return known;
    const shell = this.shellIn(box, this.#ground.commandsIn(box, ''));
    this.#shells.set(box, shell);
    return shell;
  }

  /** A shell in a container, with commands of its own. */
  shellIn(box: RunningContainer, commands: Readonly<Record<string, Command>>): Shell {
    const own = ownFiles(box.service.mounts.filter(({ content }) => content !== null));
    writeFile(own, '/etc/hostname', `${box.place.hostname}\n`);
    const mounts = mountsOf(box, (volume) => this.#ground.site.volumeName(volume));
    return this.#inside(own, mounts, commands, box.service.workingFolder, {
      ...Object.fromEntries([...(box.image?.environment ?? []), ...box.service.environment]),
      HOSTNAME: box.place.hostname,
    });
  }

  #inside(
    own: ContainerFiles,
    mounts: Mounts,
    commands: Readonly<Record<string, Command>>,
    folder: string | null,
    env: Record<string, string>,
  ): Shell {
    const known = new Set(Object.keys(commands));
    return new Shell({
      fs: containerFiles(own, this.#ground.fs, mounts, (name) => known.has(name)),
      cwd: folder ?? '/data',
      env,
      commands,
    });
  }

  /** `docker exec` */
  async runIn(box: RunningContainer, words: readonly string[], options: RunOptions): Promise<Answer> {
    if (box.restarts.atMs !== null)
      return failed(
        `Error response from daemon: Container ${box.id} is restarting, wait until the container is running`,
      );
    if (!this.#ground.site.isRunning(box))
      return failed(`Error response from daemon: container ${box.id} is not running`);
    if (box.isPaused)
      return failed(
        `Error response from daemon: container ${box.name} is paused, unpause the container before exec`,
      );
    const [name = ''] = words;
    if (!hasProgram(box.image, name)) {
      return failed(
        `OCI runtime exec failed: exec failed: unable to start container process: exec: "${name}": executable file not found in $PATH: unknown`,
        127,
      );
    }
    return this.#callIn(this.#shellOf(box), words, options);
  }

  async #callIn(shell: Shell, words: readonly string[], { stdin, tty, env }: RunOptions): Promise<Answer> {
    const [name = '', ...args] = words;
    const isShell = /^(?:\/bin\/)?(?:ba|a|da)?sh$/.test(name);
    const own = { ...env, ...(tty ? { SIM_TTY: '1' } : { SIM_PIPED: '1' }) };
    if (isShell && args.length === 0) return stdin === '' ? printed() : shell.call(stdin, '', own);
    const { stdout, ...rest } = await shell.call(
      words.map(quoted).join(' '),
      stdin,
      stdin === '' ? own : { ...own, SIM_FED: '1' },
    );
    return { ...rest, stdout: tty ? stdout.replace(/\r?\n/g, '\r\n') : stdout };
  }

  /** `docker run image words` */
  async runImage(image: string, words: readonly string[], options: ImageOptions): Promise<Answer> {
    const isServer =
      /redis|valkey/.test(image) &&
      (words.length === 0 || /^(?:redis|valkey)-(?:server|sentinel)|\.conf$|^--/.test(words[0]!));
    if (isServer || (options.isDetached === true && words.length === 0)) {
      this.#ground.unfollowed.push(`docker run ${image}`);
      return printed('0123456789ab\n');
    }
    const mounts = new Map(
      options.volumes.map((text) => {
        const [from = '', to = from] = text.split(':');
        const path = /^[./~]/.test(from)
          ? posix.resolve(options.cwd, from)
          : posix.join(VOLUMES, from, '_data');
        makeFolder(this.#ground.files, path, true);
        return [posix.resolve('/', to), path] as const;
      }),
    );
    return this.#once(mounts, words, options, options.network);
  }

  /** `docker compose run service words` */
  async runBeside(
    box: RunningContainer,
    words: readonly string[],
    options: RunOptions & { readonly cwd: string },
  ): Promise<Answer> {
    const mounts = mountsOf(box, (volume) => this.#ground.site.volumeName(volume));
    const [network = ''] = box.place.addresses.keys();
    const env = { ...Object.fromEntries(box.service.environment), ...options.env };
    return this.#once(
      mounts,
      words,
      { ...options, env },
      this.#ground.site.project?.networkNames.get(network) ?? 'host',
    );
  }

  #once(mounts: Mounts, words: readonly string[], options: RunOptions, network: string): Promise<Answer> {
    const own = ownFiles([]);
    return this.#callIn(
      this.#inside(own, mounts, this.#ground.commandsIn(null, network), null, {}),
      words,
      options,
    );
  }
}

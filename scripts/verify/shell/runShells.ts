/** Runs a script in a real shell, and in the simulated shell of an image that has this shell. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Container } from '../../../src/platforms/containers/container.ts';
import {
  type ContainerFiles,
  makeFolder,
  writeFile,
} from '../../../src/platforms/containers/containerFiles.ts';
import { imageFromName } from '../../../src/platforms/containers/images/knownImages.ts';
import { offlineHost } from '../../../src/platforms/containers/shell/interpreter/offlineHost.ts';
import { launcherOf } from '../../../src/platforms/containers/shell/interpreter/shellProcess.ts';
import { FILES, HOSTNAME, SCRIPT_ARGS, type ShellName } from './generateScript.ts';

export interface Outcome {
  readonly stdout: string;
  readonly status: number;
}

const pathOf = (program: string): string =>
  execFileSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).trim();

/** Debian's images have dash as `sh` and mawk as `awk`. In Alpine's, every tool is BusyBox. */
export class RealShells {
  readonly #root = mkdtempSync(join(tmpdir(), 'sentinelsim-shells-'));

  constructor() {
    for (const folder of ['debian', 'alpine']) mkdirSync(join(this.#root, folder));
    symlinkSync(pathOf('dash'), join(this.#root, 'debian/sh'));
    symlinkSync(pathOf('mawk'), join(this.#root, 'debian/awk'));
    const busybox = pathOf('busybox');
    for (const name of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n'))
      symlinkSync(busybox, join(this.#root, 'alpine', name));
    // Alpine's BusyBox has these, but Debian's is built without them.
    for (const name of ['printenv', 'install', 'comm', 'nohup'])
      if (!existsSync(join(this.#root, 'alpine', name)))
        symlinkSync(pathOf(name), join(this.#root, 'alpine', name));
  }

  run(script: string, shell: ShellName): Outcome {
    const cwd = join(this.#root, 'data');
    rmSync(cwd, { recursive: true, force: true });
    mkdirSync(cwd);
    for (const [name, text] of Object.entries({ ...FILES, '../start.sh': script }))
      writeFileSync(join(cwd, name), text);
    const PATH = shell === 'ash' ? `${this.#root}/alpine` : `${this.#root}/debian:/usr/bin:/bin`;
    const { stdout, status } = spawnSync(shell, ['../start.sh', ...SCRIPT_ARGS], {
      cwd,
      env: { PATH, HOSTNAME, HOME: cwd },
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      timeout: 20_000,
    });
    return { stdout, status: status ?? -1 };
  }

  close(): void {
    rmSync(this.#root, { recursive: true });
  }
}

function containerOf(script: string, shell: ShellName, tag: string): Container {
  const files: ContainerFiles = { image: new Map(), mounts: [], written: new Map(), read: new Set() };
  makeFolder(files, '/work/data', true);
  for (const [name, text] of Object.entries(FILES)) writeFile(files, `/work/data/${name}`, text);
  writeFile(files, '/work/start.sh', script);
  const { server, isAlpine } = imageFromName(shell === 'ash' ? `redis:${tag}-alpine` : `redis:${tag}`);
  const [name, empty] = [HOSTNAME, new Map<never, never>()];
  const words = [shell === 'bash' ? shell : 'sh', '../start.sh', ...SCRIPT_ARGS];
  return {
    placement: {
      name,
      service: name,
      machine: name,
      addresses: [],
      extraHosts: empty,
      published: empty,
      version: server,
      needs: [],
      isRestarted: false,
    },
    hostname: name,
    address: '10.0.0.5',
    fullName: name,
    hosts: empty,
    isAlpine,
    installed: '',
    files,
    build: [],
    call: {
      words,
      environment: new Map([['HOSTNAME', name]]),
      folder: '/work/data',
      isRoot: true,
      input: '',
    },
  };
}

/** A string is the reason why the script could not be simulated. The container has no network and no servers. */
export async function runSimulated(
  script: string,
  shell: ShellName,
  tag = '7.2.4',
): Promise<Outcome | string> {
  const container = containerOf(script, shell, tag);
  let reason: string | undefined;
  const host = offlineHost(container, async (why) => {
    reason ??= why;
  });
  const { stdout, exitCode } = await launcherOf(host, false).runProgram(container.call);
  return reason ?? { stdout, status: exitCode };
}

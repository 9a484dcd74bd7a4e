/** The host on which a document is followed: its files and containers, and what has been done there. */
import { posix } from 'node:path';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ComposeService } from '../../input/compose/project.ts';
import type { ContainerFiles } from '../../input/docker/files.ts';
import { bashFiles } from '../../input/docker/shell/bashFiles.ts';
import { redisCli } from '../../simulation/console/redisCli.ts';
import { currentMaster, namedBy, runningSentinels } from '../../simulation/run/roles.ts';
import { ContainerShells } from './commands/containerShells.ts';
import type { RunningContainer } from './containers/box.ts';
import { DataFiles } from './containers/dataFiles.ts';
import { EditedFiles } from './containers/editedFiles.ts';
import { hostFiles, hostPathOf, LAYERS } from './containers/files.ts';
import { Health, type Probe } from './containers/health.ts';
import { mastersOf } from './containers/look.ts';
import type { DockerRuntime } from './containers/site.ts';
import { type Answer, type Call, type Command, printed } from './shell/call.ts';
import { Shell } from './shell/shell.ts';

/** Something that was done to the cluster, or asked of it. */
export interface Act {
  readonly command: string;
  readonly args: readonly string[];
  /** The node beside which it was called. */
  readonly from: string | null;
  readonly answer: Answer;
  readonly isAsked: boolean;
  /** When it was called, and who was master then. */
  readonly atMs: number;
  readonly masters: ReadonlyMap<string, string>;
}

type Moment = Pick<Act, 'atMs' | 'masters'>;

const CALM_MS = 3_000;
const WATCHED_MS = 60_000;

/** The file that a Sentinel is started with, as far as its command tells; an entry point of the service leaves out the image's command. */
function configPathOf({ service, image }: RunningContainer): string {
  const { entrypoint, command } = service;
  const usual = entrypoint == null ? image?.command : [];
  const words = [...(entrypoint?.words ?? image?.entrypoint ?? []), ...(command?.words ?? usual ?? [])];
  return (
    words
      .join(' ')
      .match(/[\w./-]+\.conf\b/g)
      ?.at(-1) ?? '/etc/sentinel.conf'
  );
}

/** The commands that there are on the host, and in a container. */
export interface Kits {
  host(host: DockerHost): Readonly<Record<string, Command>>;
  /** `box`: null: one that runs beside the deployment, on `network`. */
  inside(host: DockerHost, box: RunningContainer | null, network: string): Readonly<Record<string, Command>>;
  probe(host: DockerHost): Probe;
}

export class DockerHost {
  readonly site: DockerRuntime;
  readonly folder: string;
  readonly files: ContainerFiles;
  readonly data: DataFiles;
  readonly shell: Shell;
  readonly acts: Act[] = [];
  /** Programs that are not followed. */
  readonly unfollowed: string[] = [];
  readonly health: Health;
  readonly containers: ContainerShells;
  readonly #profiles = new Set<string>();
  /** How often a loop without end has gone round. */
  rounds = 0;

  /** `read`: reads the deployment anew. */
  constructor(site: DockerRuntime, folder: string, kits: Kits, read: () => Deployment) {
    this.site = site;
    this.folder = folder;
    this.files = hostFiles(folder);
    const commands = kits.host(this);
    const known = new Set(Object.keys(commands));
    const fs = bashFiles(this.files, (name) => known.has(name));
    this.containers = new ContainerShells({
      site,
      files: this.files,
      fs,
      unfollowed: this.unfollowed,
      commandsIn: (box, network) => kits.inside(this, box, network),
    });
    this.data = new DataFiles(site, this.files, (node, path) => {
      const box = site.boxOf(node);
      return box === undefined ? posix.join('/var/lib/redis', node) : this.hostPath(box, path);
    });
    const edited = new EditedFiles(site, this.files, read);
    site.onStart = (node) => {
      edited.beforeStart(node);
      this.data.beforeStart(node);
    };
    this.health = new Health(site, kits.probe(this));
    site.onLook = () => this.health.tick();
    site.onPassed = () => this.data.refresh();
    this.data.refresh();
    this.shell = new Shell({
      fs,
      cwd: folder,
      env: { HOME: '/root', USER: 'root', PWD: folder },
      commands,
    });
  }

  hostPath(box: RunningContainer, path: string): string {
    return hostPathOf(box, posix.resolve('/', path), (volume) => this.site.volumeName(volume));
  }

  activate(profile: string): void {
    this.#profiles.add(profile);
  }

  isActive({ profiles, name }: ComposeService): boolean {
    return (
      profiles.length === 0 ||
      profiles.some((each) => this.#profiles.has(each)) ||
      this.site.project?.services.some((service) => service.name === name) === true ||
      this.site.boxes.some((box) => box.service.name === name && box.nodes.length > 0)
    );
  }

  /** Containers go, and what they have written goes with them unless it is on a volume that stays. */
  remove(boxes: readonly RunningContainer[]): void {
    this.site.stop(boxes, null);
    for (const box of boxes) {
      box.isRemoved = true;
      for (const node of box.nodes) {
        const folder = this.data.folderOf(node) ?? this.hostPath(box, configPathOf(box));
        if (!folder.startsWith(LAYERS)) continue;
        this.data.forget(node);
        this.site.forget(node);
      }
    }
  }

  /** Calls redis-cli beside a node, or on the host. */
  cli(from: string | undefined, command: string, { args, stdin, env, isAsked }: Call, tty: boolean): Answer {
    const moment = this.#now();
    const answer = redisCli(this.site.play, from, args, { stdin, tty, env: { ...env } });
    if (answer.unsimulated !== undefined) {
      this.unfollowed.push(`${command} --${answer.unsimulated.replace(/^-+/, '')}`);
      return printed();
    }
    this.site.pass(0);
    this.record(command, args, from ?? null, answer, isAsked, moment);
    return answer;
  }

  #now(): Moment {
    return { atMs: this.site.nowMs, masters: mastersOf(this.site) };
  }

  record(
    command: string,
    args: readonly string[],
    from: string | null,
    answer: Answer,
    isAsked: boolean,
    moment: Moment = this.#now(),
  ): void {
    this.acts.push({ command, args, from, answer, isAsked, ...moment });
  }

  /** Notes what a command did that led to no other one. */
  noted(name: string, command: Command): Command {
    return async (call) => {
      const before = this.acts.length;
      const unfollowed = this.unfollowed.length;
      const moment = this.#now();
      const answer = await command(call);
      if (this.acts.length === before && this.unfollowed.length === unfollowed)
        this.record(name, call.args, null, answer, call.isAsked, moment);
      return answer;
    };
  }

  /** Every Sentinel that runs names a master that answers, and is one. */
  isCalm(): boolean {
    const { cluster } = this.site.play;
    return runningSentinels(cluster).every(
      (sentinel) => sentinel.state === null || this.#serves(namedBy(cluster, sentinel)),
    );
  }

  #serves(node: string | undefined): boolean {
    return node !== undefined && this.site.isUp(node) && this.site.stateOf(node)?.config?.replicaof === null;
  }

  /** Somebody looks on until there is nothing more to see. */
  watch(): void {
    this.site.pass(CALM_MS * 1000);
    if (this.site.passUntil(() => this.isCalm(), WATCHED_MS)) this.site.pass(CALM_MS * 1000);
  }

  master(): string | null {
    return currentMaster(this.site.play.cluster);
  }
}

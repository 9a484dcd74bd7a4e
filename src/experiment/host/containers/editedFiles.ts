/** Configuration files that a document edits: a server reads what is in them when it starts the next time. */
import type { RedisSpec } from '../../../../models/redis/index.ts';
import type { SentinelConfig } from '../../../../models/sentinel/config.ts';
import type { SentinelSpec } from '../../../../models/sentinel/index.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../../domain/deployment/deployment.ts';
import type { Program } from '../../../engine/program.ts';
import type { ContainerFiles } from '../../../input/docker/files.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import { InputError } from '../../../util/parsing/diagnostic.ts';
import { withTexts } from '../../../util/parsing/source.ts';
import type { DockerRuntime } from './site.ts';

/** What is otherwise than before; what a server has rewritten itself stays. */
function patched<Config extends object>(saved: Config, before: Config, after: Config): Config {
  const changed = Object.entries(after).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(before[key as keyof Config]),
  );
  return { ...saved, ...Object.fromEntries(changed) };
}

function patchedSentinel(
  saved: SentinelConfig,
  before: SentinelConfig,
  after: SentinelConfig,
): SentinelConfig {
  const masters = saved.masters.map((master) => {
    const [old, now] = [before, after].map((config) =>
      config.masters.find(({ name }) => name === master.name),
    );
    return old === undefined || now === undefined ? master : patched(master, old, now);
  });
  return { ...patched(saved, before, after), masters };
}

export class EditedFiles {
  readonly #site: DockerRuntime;
  readonly #files: ContainerFiles;
  readonly #read: () => Deployment;
  #seen = '';
  #deployment: Deployment;

  /** `read`: reads the deployment anew. */
  constructor(site: DockerRuntime, files: ContainerFiles, read: () => Deployment) {
    this.#site = site;
    this.#files = files;
    this.#read = read;
    this.#deployment = site.deployment;
  }

  #edited(): ReadonlyMap<string, string> {
    const folder = this.#files.mounts[0]!.target;
    return new Map(
      [...this.#files.written].flatMap(([path, entry]) => {
        const isText =
          entry.kind === 'file' &&
          path.startsWith(`${folder}/`) &&
          /\.(?:conf|ya?ml|env|sh|tmpl|template|acl)$|\.env$/.test(path);
        return isText && entry.text !== '' ? [[path, entry.text] as const] : [];
      }),
    );
  }

  /** Files that cannot be read any more change nothing here. */
  #readAgain(): Deployment {
    const texts = this.#edited();
    const seen = JSON.stringify([...texts]);
    if (seen === this.#seen || texts.size === 0) return this.#deployment;
    this.#seen = seen;
    try {
      this.#deployment = withTexts(texts, this.#read);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
    return this.#deployment;
  }

  beforeStart(name: string): void {
    const { cluster } = this.#site.play;
    const find = ({ redis, sentinels }: Deployment): RedisNode | SentinelNode | undefined =>
      [...redis, ...sentinels].find((node) => node.name === name);
    const before = find(this.#deployment);
    const after = find(this.#readAgain());
    if (before === undefined || after === undefined || before === after) return;
    const program = cluster.world.plan.programs[cluster.processByName.get(name)!] as {
      -readonly [Key in keyof Program]: Program[Key];
    };
    const disk = processOf(cluster, name).disk as {
      config?: RedisNode['config'] | null;
      saved?: SentinelConfig | null;
    };
    if (before.kind === 'redis' && after.kind === 'redis') {
      const spec = program.spec as RedisSpec;
      program.spec = { ...spec, config: patched(spec.config, before.config, after.config) };
      if (disk.config) disk.config = patched(disk.config, before.config, after.config);
    } else if (before.kind === 'sentinel' && after.kind === 'sentinel') {
      const spec = program.spec as SentinelSpec;
      program.spec = { ...spec, config: patchedSentinel(spec.config, before.config, after.config) };
      if (disk.saved) disk.saved = patchedSentinel(disk.saved, before.config, after.config);
    }
  }
}

/**
 * Applies a runbook's edits of the deployment's files, such as `.env`, to a server or Sentinel at its next start.
 * The runtime reads a container's own configuration file.
 */
import { basename, resolve } from 'node:path';
import type { AclDisk } from '../../../../../models/acl/user.ts';
import type { RedisSpec } from '../../../../../models/redis/index.ts';
import type { SentinelConfig } from '../../../../../models/sentinel/config.ts';
import type { SentinelSpec } from '../../../../../models/sentinel/index.ts';
import { applyConfigChanges, changedSettings } from '../../../../domain/deployment/config/configChanges.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import { nodeIn } from '../../../../domain/deployment/deployment.ts';
import type { Program } from '../../../../engine/worldPlan.ts';
import type { ContainerFiles } from '../../../../platforms/containers/containerFiles.ts';
import { processOf } from '../../../../simulation/run/nodeRoles.ts';
import { type Diagnostic, InputError } from '../../../../util/parsing/diagnostic.ts';
import { withFileOverrides } from '../../../../util/parsing/readFiles.ts';
import type { DockerRuntime } from './dockerRuntime.ts';

export class EditedFiles {
  readonly #runtime: DockerRuntime;
  readonly #files: ContainerFiles;
  readonly #reload: () => Deployment;
  #lastEditsJson = '';
  #deployment: Deployment;
  /** The errors in the edited files, because of which `#deployment` lacks the last edits. */
  #errors: readonly Diagnostic[] = [];
  /** Node → the deployment of its last start. */
  readonly #applied = new Map<string, Deployment>();

  /** `reload` reads the deployment again from the edited files. */
  constructor(runtime: DockerRuntime, files: ContainerFiles, reload: () => Deployment) {
    this.#runtime = runtime;
    this.#files = files;
    this.#reload = reload;
    this.#deployment = runtime.deployment;
    if (!runtime.hasContainers) runtime.simulation.cluster.world.bus.on('acting', () => this.#readAclFiles());
  }

  /** The configuration files and scripts that the user has written, by absolute path. */
  texts(): ReadonlyMap<string, string> {
    const folder = this.#files.mounts[0]!.target;
    return new Map(
      [...this.#files.written].flatMap(([path, entry]) => {
        const isText =
          entry.kind === 'file' &&
          path.startsWith(`${folder}/`) &&
          !this.#runtime.isWrittenByContainer(path) &&
          /\.(?:conf|ya?ml|env|sh|tmpl|template|acl)$|\.env$/.test(path);
        return isText && entry.text !== '' ? [[path, entry.text] as const] : [];
      }),
    );
  }

  /** Reloads the deployment with the edited files. If they are invalid, keeps the previous deployment. */
  #reloadIfEdited(): Deployment {
    const texts = this.texts();
    const editsJson = JSON.stringify([...texts]);
    if (editsJson === this.#lastEditsJson || texts.size === 0) return this.#deployment;
    this.#lastEditsJson = editsJson;
    try {
      this.#deployment = withFileOverrides(texts, this.#reload);
      this.#errors = [];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.#errors = error.diagnostics.filter(
        ({ severity, at }) => severity === 'error' && texts.has(resolve(at.file)),
      );
    }
    return this.#deployment;
  }

  /** ACL LOAD reads an edited ACL file without a restart. */
  #readAclFiles(): void {
    const before = this.#deployment;
    if (![...before.redis, ...before.sentinels].some(({ config }) => config.aclFile)) return;
    const { redis, sentinels } = this.#reloadIfEdited();
    for (const { name, config } of [...redis, ...sentinels]) {
      const old = nodeIn(before, name)?.config;
      if (old && changedSettings(old, config).includes('users'))
        (processOf(this.#runtime.simulation.cluster, name).disk as AclDisk).users = config.users;
    }
  }

  /** Why a node without a container would exit as it reads its file. */
  #refusalOf({ at }: RedisNode | SentinelNode): string | undefined {
    const path = resolve(at.file);
    if (this.#files.written.get(path)?.kind === 'gone') return "can't open config file";
    this.#reloadIfEdited();
    return this.#errors.find((error) => resolve(error.at.file) === path && error.quoted !== undefined)
      ?.quoted;
  }

  /** The edited files of nodes without containers that cannot be simulated, although no node refuses them. */
  unknownFiles(): string[] {
    const { hasContainers, deployment } = this.#runtime;
    if (hasContainers) return [];
    this.#reloadIfEdited();
    if ([...deployment.redis, ...deployment.sentinels].some((node) => this.#refusalOf(node))) return [];
    return this.#errors.map(({ at }) => basename(at.file));
  }

  beforeStart(name: string): void {
    const { cluster } = this.#runtime.simulation;
    if (!this.#runtime.hasContainers) {
      this.#readAclFiles();
      const node = nodeIn(this.#runtime.deployment, name);
      processOf(cluster, name).configError = node && this.#refusalOf(node);
    }
    const find = ({ redis, sentinels }: Deployment): RedisNode | SentinelNode | undefined =>
      [...redis, ...sentinels].find((node) => node.name === name);
    const before = find(this.#applied.get(name) ?? this.#runtime.deployment);
    const after = find(this.#reloadIfEdited());
    this.#applied.set(name, this.#deployment);
    if (before === undefined || after === undefined || before === after) return;
    const program = cluster.world.plan.programs[cluster.processByName.get(name)!] as {
      -readonly [Key in keyof Program]: Program[Key];
    };
    const disk = (this.#runtime.hasContainers ? {} : processOf(cluster, name).disk) as {
      config?: RedisNode['config'] | null;
      saved?: SentinelConfig | null;
    };
    if (before.kind === 'redis' && after.kind === 'redis') {
      const spec = program.spec as RedisSpec;
      program.spec = { ...spec, config: applyConfigChanges(spec.config, before.config, after.config) };
      if (disk.config) disk.config = applyConfigChanges(disk.config, before.config, after.config);
    } else if (before.kind === 'sentinel' && after.kind === 'sentinel') {
      const spec = program.spec as SentinelSpec;
      program.spec = { ...spec, config: applyConfigChanges(spec.config, before.config, after.config) };
      if (disk.saved) disk.saved = applyConfigChanges(disk.saved, before.config, after.config);
    }
  }
}

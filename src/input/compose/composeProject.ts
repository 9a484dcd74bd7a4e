/**
 * Types of a compose project as Docker Compose would create it: files merged, variables substituted,
 * container counts resolved.
 */

import type { RestartPolicy } from '../../domain/deployment/deployment.ts';
import type { Mount } from '../../platforms/containers/containerFiles.ts';
import type { BuildConfig } from '../../platforms/containers/images/buildConfig.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import type { YamlMapping, YamlNode } from '../../util/parsing/yamlTree.ts';

/** The arguments of `command:` or `entrypoint:`. */
export interface CommandArgs {
  readonly words: readonly string[];
  readonly at: Position;
  /** True if written as folded YAML text (`>`), which joins lines with spaces. */
  readonly folded: boolean;
}

/** A service's connection to a network. */
export interface NetworkAttachment {
  readonly network: string;
  readonly aliases: readonly string[];
  readonly address: string | null;
}

/** A port mapping from the host to a container, such as `"127.0.0.1:30692:6379"`. */
export interface PublishedPort {
  /** The host address. Null if the port is published on all addresses. */
  readonly address: string | null;
  /** The host port. Null if Docker picks a free one. */
  readonly published: number | null;
  readonly target: number;
  /** True if `published` starts a range from which Docker takes the first free port. */
  readonly isOneOfRange?: boolean;
}

/** A container count found in a README or script, such as `docker compose up --scale sentinel=3`. */
export interface ScaleHint {
  readonly count: number;
  readonly at: Position;
}

export interface ComposeService {
  readonly name: string;
  readonly at: Position;
  /** The complete service definition, with variables substituted and in long syntax. */
  readonly yaml: YamlMapping;
  /** The whole file, which defines the service's volumes and networks. */
  readonly definitions: YamlMapping;
  /** Empty if the service has only `build`. */
  readonly image: string;
  readonly build: BuildConfig | null;
  /** Null if the image's default applies. An empty argument list overrides the default. */
  readonly entrypoint: CommandArgs | null;
  readonly command: CommandArgs | null;
  /** Variables from `env_file`, overridden by `environment`. */
  readonly environment: ReadonlyMap<string, string>;
  /**
   * Variables without a value that are used in the command, entry point, `environment` or build arguments.
   */
  readonly unset: readonly string[];
  /** Volumes, configs and secrets. */
  readonly mounts: readonly Mount[];
  readonly workingFolder: string | null;
  readonly user: string | null;
  readonly containerName: string | null;
  readonly hostname: string | null;
  /** Maps a mount path to the name of its volume. Services that mount the same volume share its contents. */
  readonly volumes: ReadonlyMap<string, string>;
  /** `host`, `none`, `bridge`, `service:name` or `container:name`. Null if `network_mode` is not set. */
  readonly networkMode: string | null;
  readonly networks: readonly NetworkAttachment[];
  /** Maps a hostname to an address. `links` maps a hostname to a service. */
  readonly extraHosts: ReadonlyMap<string, string>;
  readonly links: ReadonlyMap<string, string>;
  readonly ports: readonly PublishedPort[];
  readonly dependsOn: readonly string[];
  /** Number of containers, from `scale`, `deploy.replicas` or a `--scale` option in a README or script. */
  readonly count: number;
  /** The `--scale` option found in a README or script. Undefined if none applies. */
  readonly scale?: ScaleHint;
  readonly stopGraceMs: number;
  readonly restart: RestartPolicy;
  /** The service starts only if one of these profiles is active. Empty if it always starts. */
  readonly profiles: readonly string[];
  /** Diagnostics for this service only; they are reported if it runs Redis. */
  readonly problems: readonly Diagnostic[];
}

export interface ComposeNetwork {
  readonly name: string;
  /** In CIDR notation, such as `10.9.3.0/24`. Null if Docker picks the subnet. */
  readonly subnet: string | null;
  readonly gateway: string | null;
  /** `ip_range`: the part of the subnet from which addresses are assigned. Null for the whole subnet. */
  readonly range: string | null;
  /** True if created outside the project, so other containers may be attached. */
  readonly isExternal: boolean;
  /** True for `driver: host` or an external network named `host`. */
  readonly isHost: boolean;
  /** True for `macvlan` and `ipvlan`, whose subnet is shared with physical machines. */
  readonly isPhysical: boolean;
  /** True for a swarm overlay network, which gets its default subnet from a different range. */
  readonly isOverlay: boolean;
}

/** What `docker compose` must be given to read a project as it was read here. */
export interface ComposeInvocation {
  readonly name: string;
  readonly files: readonly string[];
  /** The files that gave values to variables. A later one wins. */
  readonly envFiles: readonly string[];
  readonly profiles: readonly string[];
  /** Whether the files use `$PWD`, which was taken to be the folder of the first. */
  readonly usesWorkingFolder: boolean;
}

export interface ComposeProject {
  /** Several if projects run side by side, or one on each machine. */
  readonly invocations: readonly ComposeInvocation[];
  readonly name: string;
  /** The first compose file. */
  readonly file: string;
  /** All compose files and env files of the project. */
  readonly files: readonly string[];
  readonly folder: string;
  /** The services that `docker compose up` starts, in file order. */
  readonly services: readonly ComposeService[];
  /** The services that have no active profile. */
  readonly inactive: readonly ComposeService[];
  /** The networks that the active services use. */
  readonly networks: ReadonlyMap<string, ComposeNetwork>;
  /**
   * Maps a volume's key in the compose file to its Docker name. `networkNames` does the same for networks.
   */
  readonly volumeNames: ReadonlyMap<string, string>;
  readonly networkNames: ReadonlyMap<string, string>;
  /** The `x-sentinelsim` section. Null if there is none. */
  readonly extension: YamlNode | null;
}

/** A compose project as Docker Compose would create it: all files merged, variables replaced, services counted. */

import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import type { YamlMapping, YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Build } from '../docker/buildConfig.ts';
import type { Mount } from '../docker/files.ts';

/** `command:` or `entrypoint:`. */
export interface Words {
  readonly words: readonly string[];
  readonly at: Position;
  /** Written as folded text (`>`), whose lines are joined with blanks. */
  readonly folded: boolean;
}

/** A network that a service is on. */
export interface Attachment {
  readonly network: string;
  readonly aliases: readonly string[];
  readonly address: string | null;
}

/** `"127.0.0.1:30692:6379"`: what reaches the host there is passed on. */
export interface PublishedPort {
  /** Null: all addresses of the host. */
  readonly address: string | null;
  /** Null: any free one. */
  readonly published: number | null;
  readonly target: number;
  /** Docker takes the first free port of a range. */
  readonly isOneOfRange?: boolean;
}

/** Who starts a container again when it ends by itself. */
export interface RestartPolicy {
  readonly name: 'no' | 'always' | 'unless-stopped' | 'on-failure';
  /** Of on-failure; 0: as often as it takes. */
  readonly retriesMax: number;
}

/** What a README or a script says: `docker compose up --scale sentinel=3`. */
export interface Scale {
  readonly count: number;
  readonly at: Position;
}

export interface ComposeService {
  readonly name: string;
  readonly at: Position;
  /** All of it as it is written, with variables replaced and in the long forms. */
  readonly yaml: YamlMapping;
  /** Empty when there is only `build`. */
  readonly image: string;
  readonly build: Build | null;
  /** Null: what the image says. An empty list of words is an answer too. */
  readonly entrypoint: Words | null;
  readonly command: Words | null;
  /** `env_file`, then `environment`. */
  readonly environment: ReadonlyMap<string, string>;
  /** Names in `environment` without a value. */
  readonly unset: readonly string[];
  /** Volumes, configs and secrets. */
  readonly mounts: readonly Mount[];
  readonly workingFolder: string | null;
  readonly user: string | null;
  readonly containerName: string | null;
  readonly hostname: string | null;
  /** Named volumes: where they are mounted → their names. Services that mount the same share what is in it. */
  readonly volumes: ReadonlyMap<string, string>;
  /** `host`, `none`, `bridge`, `service:name`, `container:name`; null: networks of its own. */
  readonly networkMode: string | null;
  readonly networks: readonly Attachment[];
  /** `extra_hosts` and `links`: name → address, or the service that a link leads to. */
  readonly extraHosts: ReadonlyMap<string, string>;
  readonly links: ReadonlyMap<string, string>;
  readonly ports: readonly PublishedPort[];
  readonly dependsOn: readonly string[];
  /** How many containers: `scale`, `deploy.replicas`, or what stands beside the files. */
  readonly count: number;
  /** Undefined: nothing beside the files says how many. */
  readonly scale?: Scale;
  readonly stopGraceMs: number;
  readonly restart: RestartPolicy;
  /** It starts only when one of them is asked for; none: always. */
  readonly profiles: readonly string[];
  /** What is wrong with this service alone: of interest where it runs Redis. */
  readonly problems: readonly Diagnostic[];
}

/** A network of the project. */
export interface ComposeNetwork {
  readonly name: string;
  /** `10.9.3.0/24`; null: Docker picks one. */
  readonly subnet: string | null;
  readonly gateway: string | null;
  /** The part of the subnet that addresses are given from; null: all of it. */
  readonly range: string | null;
  /** Made outside of the project, so that others can be on it. */
  readonly isExternal: boolean;
  /** `driver: host` or an external network called `host`. */
  readonly isHost: boolean;
  /** `macvlan`, `ipvlan`: machines have addresses of its subnet, too. */
  readonly isOfMachines: boolean;
  /** Of a swarm, which numbers such networks in another way. */
  readonly isOverlay: boolean;
}

export interface ComposeProject {
  readonly name: string;
  /** The first compose file. */
  readonly file: string;
  /** All of them, and those with variables. */
  readonly files: readonly string[];
  readonly folder: string;
  /** Those that `docker compose up` starts, in the order of the files. */
  readonly services: readonly ComposeService[];
  /** Those whose profiles nobody asked for. */
  readonly inactive: readonly ComposeService[];
  /** Those that its services are on. */
  readonly networks: ReadonlyMap<string, ComposeNetwork>;
  /** Volumes and networks by the names that Docker has for them. */
  readonly volumeNames: ReadonlyMap<string, string>;
  readonly networkNames: ReadonlyMap<string, string>;
  /** `x-sentinelsim`. */
  readonly extension: YamlNode | null;
}

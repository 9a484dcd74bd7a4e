/** An image: what its containers start with, before anything is mounted or said on the command line. */
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { WrittenCheck } from './healthCheck.ts';

/** `PATH` in a container whose image says nothing else. */
export const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** What the image is made from, as far as it decides how Redis runs in it. */
export type Flavour =
  /** redis, valkey/valkey, redis/redis-stack-server: `docker-entrypoint.sh`. */
  | 'official'
  /** bitnami/redis, bitnami/redis-sentinel, bitnami/valkey, bitnami/valkey-sentinel. */
  | 'bitnami'
  /** Anything else: no Redis is in it unless somebody installs one. */
  | 'other';

/** One step of a build that leaves something in the image. */
export type BuildStep =
  /**
   * COPY, ADD: from a path on this machine (or a text) to a path in the image, which is a folder if it ends in `/` or is there as one.
   * Of a folder, what is in it is copied.
   */
  | {
      readonly do: 'copy';
      readonly from: { readonly path: string } | { readonly text: string };
      readonly to: string;
      readonly mode: number | null;
      /** `--chown`; empty: root. */
      readonly owner?: string;
      readonly at: Position;
    }
  /** RUN: a script for the image's shell. */
  | {
      readonly do: 'run';
      readonly script: string;
      readonly folder: string;
      readonly environment: ReadonlyMap<string, string>;
      readonly at: Position;
    };

export interface Image {
  /** As written: `redis:7.2-alpine`, or that of the last FROM. */
  readonly name: string;
  readonly flavour: Flavour;
  /** Null: no server of Redis' family that we know of. */
  readonly server: ServerVersion | null;
  /** `sh` is busybox's in Alpine images, dash in Debian's. */
  readonly isAlpine: boolean;
  readonly environment: ReadonlyMap<string, string>;
  readonly workingFolder: string;
  /** Empty: root. */
  readonly user: string;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** HEALTHCHECK. */
  readonly healthCheck?: WrittenCheck;
  /** In their order; empty for an image that is only pulled. */
  readonly steps: readonly BuildStep[];
}

/** What all RUN steps say, packages that they install among it. */
export function installedIn({ steps }: Image): string {
  return steps.map((step) => (step.do === 'run' ? step.script : '')).join('\n');
}

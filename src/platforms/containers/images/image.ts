/** A Docker image: the state that its containers start with, before mounts and command overrides. */
import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { HealthCheckSettings } from './healthCheck.ts';

/** Docker's default `PATH`, used unless the image sets one. */
export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The family of the base image, which decides how Redis runs in it. */
export type ImageVendor =
  /**
   * redis, valkey/valkey and redis/redis-stack-server; the first two start through `docker-entrypoint.sh`.
   */
  | 'official'
  /** bitnami/redis, bitnami/redis-sentinel, bitnami/valkey, bitnami/valkey-sentinel. */
  | 'bitnami'
  /** Any other image. It contains no Redis unless the build installs it. */
  | 'other';

/** A build step that changes the image's files. */
export type BuildStep =
  /**
   * COPY or ADD from a local path or inline text. `to` is a folder if it ends in `/` or already exists as
   * one. For a source folder, the contents are copied.
   */
  | {
      readonly do: 'copy';
      readonly from: { readonly path: string } | { readonly text: string };
      readonly to: string;
      readonly mode: number | null;
      /** The value of `--chown`; root if omitted. */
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
  /**
   * The image name as written, such as `redis:7.2-alpine`; for a build, the base image of the final stage.
   */
  readonly name: string;
  readonly vendor: ImageVendor;
  /** The server in the image. Null if the image has no known Redis-compatible server. */
  readonly server: ServerVersion | null;
  /** Whether the image is Alpine, where `sh` is BusyBox ash; in Debian it is dash. */
  readonly isAlpine: boolean;
  readonly environment: ReadonlyMap<string, string>;
  readonly workingFolder: string;
  /** The folders that WORKDIR has created as root, whose owner a later COPY leaves alone. */
  readonly rootFolders?: readonly string[];
  /** The USER of the image; empty for root. */
  readonly user: string;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** The folders that it declares with VOLUME. Without a mount, each gets an anonymous volume. */
  readonly volumes?: readonly string[];
  /** The settings of the HEALTHCHECK instruction. */
  readonly healthCheck?: HealthCheckSettings;
  /** The build steps in order; empty for an image that is only pulled. */
  readonly steps: readonly BuildStep[];
}

/** The joined text of all RUN steps, in which installed packages can be looked up. */
export function runStepsText({ steps }: Image): string {
  return steps.map((step) => (step.do === 'run' ? step.script : '')).join('\n');
}

/** The anonymous volumes that a container with these mounts gets from its image. */
export function imageVolumesOf(
  image: Image | null,
  mounts: readonly { readonly target: string }[],
): string[] {
  return (image?.volumes ?? []).filter((folder) => mounts.every(({ target }) => target !== folder));
}

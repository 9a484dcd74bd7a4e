/**
 * Finds the servers that a container would start without the mistake that stops it, so that `check` can judge
 * their settings too.
 */

import { resolve } from 'node:path';
import {
  type Container,
  type StartedServer,
  type StartResult,
  startedServerOf,
} from '../../platforms/containers/container.ts';
import { resolveInvocation } from '../../platforms/containers/programs.ts';
import { encodingNamedIn, isLineEnd } from '../../platforms/containers/scriptEncoding.ts';
import { startContainers } from '../../platforms/containers/start.ts';
import { currentFileOverrides, readVerbatim, withFileOverrides } from '../../util/parsing/readFiles.ts';

function hasWindowsLineEnds({ failure }: StartResult): boolean {
  return failure?.why === 'ended' && isLineEnd(encodingNamedIn(failure.message));
}

function unstarted(container: Container): Container {
  return { ...container, files: { ...container.files, written: new Map() } };
}

function withUnixLineEnds(containers: readonly Container[]): readonly StartResult[] {
  const scripts = containers
    .flatMap(({ files }) => [...files.read])
    .flatMap((file) => {
      const opened = readVerbatim(file);
      return 'text' in opened ? [[resolve(file), opened.text.replace(/\r\n?/g, '\n')] as const] : [];
    });
  const overrides = new Map([...currentFileOverrides(), ...scripts]);
  return withFileOverrides(overrides, () => startContainers(containers.map(unstarted)));
}

/** The intended servers of each container whose start failed. Empty if they cannot be told. */
export function intendedServers(
  containers: readonly Container[],
  starts: readonly StartResult[],
): readonly (readonly StartedServer[])[] {
  const mended = starts.some(hasWindowsLineEnds) ? withUnixLineEnds(containers) : starts;
  return starts.map((start, index) => {
    if (start.failure?.why !== 'daemon') return start.failure === null ? [] : mended[index]!.servers;
    const container = unstarted(containers[index]!);
    const step = resolveInvocation(container, container.call);
    return step.do === 'serve' && container.build.length === 0
      ? [startedServerOf(step.call, container.files)]
      : [];
  });
}

/**
 * Runs the build steps of an image that need a shell. Commands that manage packages or users have no effect.
 */
import type { Container } from '../../container.ts';
import { type ContainerFiles, type FileLayer, writeFile } from '../../containerFiles.ts';
import { applyCopyStep } from '../../images/imageLayer.ts';
import { BUILD_LIMIT_PATH } from '../common/refusals.ts';
import { execResult } from '../execResult.ts';
import type { ScriptHost, Tool } from '../scriptHost.ts';
import { DOWNLOADERS, emulateDownload } from '../tools/downloads.ts';
import { offlineHost } from './offlineHost.ts';
import { launcherOf } from './shellProcess.ts';

/** Runs the remaining build steps and returns the resulting layer. */
export async function finishBuild(container: Container): Promise<FileLayer> {
  const { build, placement } = container;
  const { image } = container.files;
  const files: ContainerFiles = { image, mounts: [], written: new Map(), read: new Set() };
  const download: Tool = (words, { name, cwd }) => {
    emulateDownload(files, name, words, cwd, placement.version ?? undefined);
    return execResult();
  };
  const host: ScriptHost = {
    ...offlineHost({ ...container, files }, async (reason) => writeFile(files, BUILD_LIMIT_PATH, reason)),
    // Archives come from downloads, which do not happen.
    tools: [...DOWNLOADERS.map((name) => [name, download] as const), ['tar', () => execResult()]],
    skipsCommands: true,
    hasAnyProgram: true,
    runMissing: async () => execResult(),
  };
  for (const step of build) {
    if (step.do === 'copy') applyCopyStep(files, step);
    else {
      const call = { words: [], environment: step.environment, folder: step.folder, isRoot: true, input: '' };
      await launcherOf(host, false).runStep(
        { do: 'script', shell: 'bash', name: 'sh', text: step.script, call },
        call,
      );
    }
  }
  return new Map([...image, ...files.written]);
}

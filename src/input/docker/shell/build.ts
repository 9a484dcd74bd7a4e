/**
 * Runs the build steps of an image that need a shell. Commands that manage packages or users have no effect.
 */
import { Bash, defineCommand, getCommandNames } from 'just-bash/browser';
import type { Container } from '../container.ts';
import type { ContainerFiles, Layer } from '../files.ts';
import { copyStep } from '../imageLayer.ts';
import { bashFiles, withOwnPath } from './bashFiles.ts';
import { envsubst, result } from './commands.ts';
import { DOWNLOADERS, download } from './downloads.ts';
import { mendPatterns } from './patterns.ts';
import { askBeforeWriting, MAY_WRITE, mayWrite } from './redirections.ts';

/** The first word of each command in a script, found heuristically without parsing. */
function commandNamesIn(script: string): readonly string[] {
  const parts = script.replace(/\\\r?\n/g, ' ').split(/&&|\|\|?|[;\n(){}]|\b(?:then|do|else|if|while)\b/);
  return [
    ...new Set(parts.map((part) => part.trim().split(/\s+/)[0]!).filter((name) => /^[\w./-]+$/.test(name))),
  ];
}

/** Runs the remaining build steps and returns the resulting layer. */
export async function finishBuild(container: Container): Promise<Layer> {
  const { build, placement } = container;
  const { image } = container.files;
  const files: ContainerFiles = { image, mounts: [], written: new Map(), read: new Set() };
  const known = new Set<string>([
    ...getCommandNames(),
    'cd',
    'export',
    'set',
    'test',
    'exit',
    'eval',
    'shopt',
    'envsubst',
    MAY_WRITE,
  ]);
  for (const step of build) {
    if (step.do === 'copy') copyStep(files, step);
    else {
      const unknownNames = commandNamesIn(step.script).filter(
        (name) => !known.has(name) && !name.includes('/'),
      );
      const bash = new Bash({
        fs: bashFiles(files, (name) => known.has(name) || unknownNames.includes(name)),
        cwd: step.folder,
        env: withOwnPath(step.environment),
        customCommands: [
          ...unknownNames.map((name) => defineCommand(name, async () => result())),
          ...DOWNLOADERS.map((name) =>
            defineCommand(name, async (words, { cwd }) => {
              download(files, name, words, cwd, placement.version ?? undefined);
              return result();
            }),
          ),
          defineCommand('envsubst', async (words, context) => envsubst(words, context, container)),
          defineCommand(MAY_WRITE, async (paths, context) => mayWrite(files, paths, context)),
        ],
        defenseInDepth: false,
      });
      for (const plugin of [mendPatterns, askBeforeWriting(bash)]) bash.registerTransformPlugin(plugin);
      await bash.exec(step.script, { rawScript: true });
    }
  }
  return new Map([...image, ...files.written]);
}

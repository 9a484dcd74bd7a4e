/**
 * Reads the settings in an application's config files: those mounted into its containers or copied into its
 * image.
 */
import { basename, extname, join } from 'node:path';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { readBuild } from '../platforms/containers/images/dockerfile.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { listFolder, pathKind, readText } from '../util/parsing/readFiles.ts';

const CONFIG_EXTENSIONS = [
  '.cfg',
  '.conf',
  '.env',
  '.ini',
  '.json',
  '.properties',
  '.toml',
  '.xml',
  '.yaml',
  '.yml',
];
const MAX_FILES = 50;

function copiedPaths({ build }: ComposeService): readonly string[] {
  const steps = build === null ? [] : (readBuild(build, [])?.steps ?? []);
  return steps.flatMap((step) => (step.do === 'copy' && 'path' in step.from ? [step.from.path] : []));
}

/** Compose files are skipped: the project's own may be in the same folder as the code. */
const COMPOSE_FILE = /compose[^/]*\.ya?ml$/i;

/** Returns the config files at a path: the file itself, or the direct children of a folder. */
function configFilesAt(path: string): readonly string[] {
  const kind = pathKind(path);
  const files = kind === 'folder' ? listFolder(path).map((name) => join(path, name)) : [path];
  const isConfigFile = (file: string) =>
    CONFIG_EXTENSIONS.includes(extname(file).toLowerCase()) && !COMPOSE_FILE.test(file);
  return files.filter((file) => isConfigFile(file) && pathKind(file) === 'file');
}

/**
 * Whether a Spring profile file is in use: `application-ha.yml` counts only if the profile `ha` is active.
 */
function isActive(file: string, { environment }: ComposeService): boolean {
  const profile = /^application-(.+)\.\w+$/.exec(basename(file))?.[1];
  const active = environment.get('SPRING_PROFILES_ACTIVE') ?? '';
  return profile === undefined || active.split(/[\s,]+/).includes(profile);
}

/** Returns the resource folder that Spring packs into the application's archive. */
function springResourcePaths({ build }: ComposeService): readonly string[] {
  return build === null ? [] : [join(build.context, 'src/main/resources')];
}

/** One line of a config file: the key (empty if there is none) and the text after it. */
export interface ApplicationSetting {
  readonly name: string;
  readonly text: string;
  readonly at: Position;
}

function parseSettings(text: string, positionOf: (index: number) => Position): readonly ApplicationSetting[] {
  return text.split('\n').flatMap((line, index) => {
    if (/^\s*(?:[#;]|\/\/|$)/.test(line)) return [];
    const [, name = ''] = /^\s*["']?([\w.-]+)["']?\s*[:=]/.exec(line) ?? [];
    return [{ name, text: line.slice(line.indexOf(name) + name.length), at: positionOf(index) }];
  });
}

export function readApplicationSettings(service: ComposeService): readonly ApplicationSetting[] {
  const inline = service.mounts.flatMap(({ content, at }) =>
    content === null ? [] : parseSettings(content, () => at),
  );
  const mounted = service.mounts.flatMap(({ source }) => source ?? []);
  const files = new Set(
    [...mounted, ...copiedPaths(service), ...springResourcePaths(service)].flatMap(configFilesAt),
  );
  const activeFiles = [...files].filter((file) => isActive(file, service)).slice(0, MAX_FILES);
  const fromFiles = activeFiles.flatMap((file) => {
    const opened = readText(file);
    return 'text' in opened
      ? parseSettings(opened.text, (index) => ({ file, line: index + 1, column: 1 }))
      : [];
  });
  return [...inline, ...fromFiles];
}

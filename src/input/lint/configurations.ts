/** The configuration files of an application: what is mounted into its containers, or copied into its image. */
import { basename, extname, join } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { listFolder, pathKind, readText } from '../../util/parsing/source.ts';
import type { ComposeService } from '../compose/project.ts';
import { readBuild } from '../docker/dockerfile.ts';

const FORMATS = ['.cfg', '.conf', '.env', '.ini', '.json', '.properties', '.toml', '.xml', '.yaml', '.yml'];
const FILES_MAX = 50;

function copiedInto({ build }: ComposeService): readonly string[] {
  const steps = build === null ? [] : (readBuild(build, [])?.steps ?? []);
  return steps.flatMap((step) => (step.do === 'copy' && 'path' in step.from ? [step.from.path] : []));
}

/** That of the whole project may lie beside the code. */
const COMPOSE_FILE = /compose[^/]*\.ya?ml$/i;

/** Of a folder, those that lie in it directly. */
function filesAt(path: string): readonly string[] {
  const kind = pathKind(path);
  const files = kind === 'folder' ? listFolder(path).map((name) => join(path, name)) : [path];
  const isSetting = (file: string) =>
    FORMATS.includes(extname(file).toLowerCase()) && !COMPOSE_FILE.test(file);
  return files.filter((file) => isSetting(file) && pathKind(file) === 'file');
}

/** `application-ha.yml` counts where the profile `ha` is active. */
function isActive(file: string, { environment }: ComposeService): boolean {
  const profile = /^application-(.+)\.\w+$/.exec(basename(file))?.[1];
  const active = environment.get('SPRING_PROFILES_ACTIVE') ?? '';
  return profile === undefined || active.split(/[\s,]+/).includes(profile);
}

/** Spring packs them into the archive of the application. */
function packedInto({ build }: ComposeService): readonly string[] {
  return build === null ? [] : [join(build.context, 'src/main/resources')];
}

/** A setting, with the word that says what it is about. */
export interface Setting {
  readonly name: string;
  readonly text: string;
  readonly at: Position;
}

function settingsIn(text: string, placeOf: (index: number) => Position): readonly Setting[] {
  return text.split('\n').flatMap((line, index) => {
    if (/^\s*(?:[#;]|\/\/|$)/.test(line)) return [];
    const [, name = ''] = /^\s*["']?([\w.-]+)["']?\s*[:=]/.exec(line) ?? [];
    return [{ name, text: line.slice(line.indexOf(name) + name.length), at: placeOf(index) }];
  });
}

export function settingsOf(service: ComposeService): readonly Setting[] {
  const inline = service.mounts.flatMap(({ content, at }) =>
    content === null ? [] : settingsIn(content, () => at),
  );
  const mounted = service.mounts.flatMap(({ source }) => source ?? []);
  const files = new Set([...mounted, ...copiedInto(service), ...packedInto(service)].flatMap(filesAt));
  const read = [...files].filter((file) => isActive(file, service)).slice(0, FILES_MAX);
  const written = read.flatMap((file) => {
    const opened = readText(file);
    return 'text' in opened ? settingsIn(opened.text, (index) => ({ file, line: index + 1, column: 1 })) : [];
  });
  return [...inline, ...written];
}

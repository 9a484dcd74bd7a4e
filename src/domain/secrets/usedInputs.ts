/**
 * Keeps only the variables and files that containers can use: those that a command, probe or hook names, directly
 * or through other such variables and files, and those that an image reads by itself. This is decided from the
 * texts, because a restart may take a branch that the first start did not.
 */
import type {
  ContainerDefinition,
  StoredFile,
  StoredFiles,
  Volume,
} from '../deployment/platforms/containerSetup.ts';
import {
  ASSIGNMENT,
  type Containers,
  DECODES_BASE64,
  decodedTextsIn,
  isEnvFile,
  mapValues,
  textsOf,
  withoutComments,
} from './containerTexts.ts';

/** What the shell, redis-cli and the emulated entry points of `src/platforms/containers` read. */
export const IMPLICIT_VARIABLE =
  /^(?:PATH|HOME|IFS|TZ|TMPDIR|HOSTNAME|(?:REDIS|VALKEY)CLI_AUTH|REDIS_ARGS|VALKEY_EXTRA_FLAGS|SKIP_DROP_PRIVS|SKIP_FIX_PERMS)$/;
export const BITNAMI_VARIABLE = /^(?:REDIS_|VALKEY_|BITNAMI_|APP_VERSION$|ALLOW_EMPTY_PASSWORD)/;
const IMPLICIT_FILE =
  /^\/(?:(?:opt\/)?bitnami\/.*\.(?:conf|sh)$|redis-stack\.conf$|etc\/(?:hosts|hostname|resolv\.conf)$|etc\/supervisor|proc\/)|\/supervisord\.conf$/;

/** Indirect expansion, and commands that list the variables. */
export const READS_ANY_VARIABLE =
  /\$\{!|\beval\b|\bcompgen\b|\bENVIRON\b|\b(?:declare|local|typeset|export) -\w*[np]|\bprintenv +\S*\$|(?<![\w./-])(?:env|printenv|set|export)(?: -0)? *(?:[|>)`;]|$)/m;
const READS_ANY_FILE = /(?<![\w./-])(?:find|ls|run-parts|grep -\w*[rR]\w*)\s/;
const SOURCED_PATH = /(?:^|[\s;&|(])(?:\.|source)[ \t]+([^\s;&|)]+)/gm;
/** What the shell replaces within a path. */
const EXPANSION = /\$\{[^{}\n]*\}|\$\([^()\n]*\)|`[^`\n]*`|\$\w+|\{[\w,.-]+\}|\[[\w!-]+\]|[?*]|%s/g;

export const baseNameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);

function matches(pattern: string, text: string): boolean {
  const parts = pattern.split('*');
  if (!text.startsWith(parts[0]!) || !text.endsWith(parts.at(-1)!)) return false;
  let at = 0;
  return parts.every((part) => {
    const found = text.indexOf(part, at);
    at = found + part.length;
    return found >= 0;
  });
}

/** The names and paths in the texts that one machine can reach. */
class References {
  readonly #texts = new Set<string>();
  readonly #names = new Set<string>();
  readonly #paths = new Set<string>();
  readonly #baseNames = new Set<string>();
  /** Paths with `*` for each variable or wildcard. */
  readonly #patterns = new Set<string>();
  readonly #sourced = new Set<string>();
  #readsAnyVariable = false;
  #readsAnyFile = false;
  #decodes = false;

  get size(): number {
    return this.#texts.size;
  }

  add(whole: string): void {
    if (this.#texts.has(whole)) return;
    this.#texts.add(whole);
    const text = withoutComments(whole).replace(ASSIGNMENT, '$2');
    for (const name of text.match(/\w+/g) ?? []) this.#names.add(name);
    const unquoted = text.replace(/["']/g, '');
    for (const path of `${text.replace(/\\n|:-/g, ' ')} ${unquoted}`.match(/[\w./@+-]+/g) ?? []) {
      this.#paths.add(path.replace(/\/\.?$/, ''));
      this.#baseNames.add(baseNameOf(path));
    }
    // The second reading finds the paths within a command substitution.
    for (const reading of [unquoted, unquoted.replace(/\$\(|`/g, ' ')])
      for (const path of reading.replace(EXPANSION, '*').match(/[\w./@+*-]+/g) ?? [])
        if (path.includes('*') && /[^*]/.test(path)) this.#patterns.add(path);
    for (const [, path] of unquoted.matchAll(SOURCED_PATH)) this.#sourced.add(baseNameOf(path!));
    this.#readsAnyVariable ||= READS_ANY_VARIABLE.test(text);
    this.#readsAnyFile ||=
      READS_ANY_FILE.test(text) ||
      (/\bcd /.test(text) && /\b(?:cat|cp|source) \$/.test(unquoted)) ||
      /\b(?:in|cat) \*/.test(text);
    this.#decodes ||= DECODES_BASE64.test(text);
  }

  addDecoded(): void {
    if (this.#decodes) for (const text of [...this.#texts].flatMap(decodedTextsIn)) this.add(text);
  }

  hasVariable(name: string, isBitnami: boolean): boolean {
    if (IMPLICIT_VARIABLE.test(name) || (isBitnami && BITNAMI_VARIABLE.test(name))) return true;
    // supervisord writes %(ENV_NAME)s.
    return (
      this.#readsAnyVariable ||
      this.#names.has(name) ||
      this.#names.has(`ENV_${name}`) ||
      this.#paths.has(name)
    );
  }

  isSourced(path: string): boolean {
    return this.#sourced.has(baseNameOf(path));
  }

  /** A folder that is named may be copied or entered, so any pattern can then mean one of its files. */
  hasFile(path: string): boolean {
    const name = baseNameOf(path);
    if (IMPLICIT_FILE.test(path) || this.#baseNames.has(name)) return true;
    if (/[^\w.@+-]/.test(name) && [...this.#texts].some((text) => text.includes(name))) return true;
    const folders = [...path.matchAll(/(?!^)\//g)].map(({ index }) => path.slice(0, index));
    const isInNamedFolder = folders.some((folder) => this.#paths.has(folder));
    if (isInNamedFolder && this.#readsAnyFile) return true;
    return [...this.#patterns].some((pattern) => {
      const last = baseNameOf(pattern);
      return (isInNamedFolder || /\w/.test(last)) && matches(last, name);
    });
  }
}

interface VisibleFile {
  readonly store: StoredFiles;
  readonly key: string;
  readonly path: string;
}

function visibleFiles(
  { files, firstStart, mounts }: ContainerDefinition,
  volumes: readonly Volume[],
): VisibleFile[] {
  const own = [files, firstStart?.written ?? {}].flatMap((store) =>
    Object.keys(store).map((key) => ({ store, key, path: key })),
  );
  const mounted = mounts.flatMap(({ volume, target, subPath }) => {
    const store = volumes.find(({ name }) => name === volume)?.files ?? {};
    return Object.keys(store)
      .filter((key) => subPath === '' || `${key}/`.startsWith(`${subPath}/`))
      .map((key) => ({
        store,
        key,
        path: subPath === '' ? `${target}/${key}` : target + key.slice(subPath.length),
      }));
  });
  return [...own, ...mounted];
}

const isBitnami = ({ image }: ContainerDefinition) => image.includes('bitnami');

export const usesBitnami = ({ containerSetup }: Containers): boolean =>
  containerSetup.containers.some(isBitnami);

const usedVariables = (container: ContainerDefinition, references: References) =>
  Object.entries(container.environment).filter(([name]) =>
    references.hasVariable(name, isBitnami(container)),
  );

/** The containers of a pod are taken together, because one may write the script that another runs. */
function referencesOf(machine: string, { containerSetup, kubernetes }: Containers): References {
  const containers = containerSetup.containers.filter((each) => each.machine === machine);
  const files = containers.flatMap((each) => visibleFiles(each, containerSetup.volumes));
  const pod = kubernetes?.workloads.flatMap(({ pods }) => pods).find(({ name }) => name === machine);
  const references = new References();
  const commands = containers.map(({ command, firstStart }) => [{ command }, firstStart?.calls]);
  for (const { text } of textsOf([pod, commands])) references.add(text);
  for (const { workingFolder } of containers) references.add(workingFolder);
  for (let size = 0; size < references.size; ) {
    size = references.size;
    for (const [, text] of containers.flatMap((each) => usedVariables(each, references)))
      references.add(text);
    for (const { store, key, path } of files)
      if (references.hasFile(path)) references.add(store[key]!.linkTo ?? store[key]!.text);
    references.addDecoded();
  }
  return references;
}

/** An unused file stays as an empty one, because a script may test whether its folder is empty. */
export function onlyUsedInputs(all: Containers): Containers {
  const { containers, volumes } = all.containerSetup;
  const machines = new Set(containers.map(({ machine }) => machine));
  const byMachine = new Map([...machines].map((machine) => [machine, referencesOf(machine, all)]));
  const readers = new Map<StoredFile, { container: ContainerDefinition; path: string }[]>();
  for (const container of containers)
    for (const { store, key, path } of visibleFiles(container, volumes))
      if (byMachine.get(container.machine)!.hasFile(path))
        readers.set(store[key]!, [...(readers.get(store[key]!) ?? []), { container, path }]);
  const usedText = (file: StoredFile): string => {
    const uses = readers.get(file);
    if (uses === undefined) return '';
    const isUsed = (name: string) =>
      uses.some(({ container, path }) => {
        const references = byMachine.get(container.machine)!;
        return !references.isSourced(path) || references.hasVariable(name, isBitnami(container));
      });
    return isEnvFile(file.text)
      ? file.text.replace(ASSIGNMENT, (line, name: string) => (isUsed(name) ? line : `${name}=`))
      : file.text;
  };
  const usedFiles = (files: StoredFiles) =>
    mapValues(files, (_, file) => ({ ...file, text: usedText(file) }));
  return {
    ...all,
    containerSetup: {
      containers: containers.map((container) => ({
        ...container,
        files: usedFiles(container.files),
        environment: Object.fromEntries(usedVariables(container, byMachine.get(container.machine)!)),
        ...(container.firstStart && {
          firstStart: { ...container.firstStart, written: usedFiles(container.firstStart.written) },
        }),
      })),
      volumes: volumes.map((volume) => ({ ...volume, files: usedFiles(volume.files) })),
    },
  };
}

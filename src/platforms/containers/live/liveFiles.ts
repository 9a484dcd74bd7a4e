/**
 * The files of a container in a running simulation. The file functions are synchronous, so one that needs an
 * entry from the simulation is aborted, and repeated when the entry has arrived.
 */
import { posix } from 'node:path';
import type { ContainerDefinition } from '../../../domain/deployment/platforms/containerSetup.ts';
import { type ContainerFiles, type FileEntry, isInside, KERNEL_PATH } from '../containerFiles.ts';
import { mountsOf, visibleImageOf } from '../definitionFiles.ts';
import { PROGRAM_NAMES } from '../programs.ts';
import type { ScriptAnswer, ScriptRequest } from '../scriptSteps.ts';

type FileRequest = Extract<ScriptRequest, { do: 'read' | 'list' }>;

class NotLoaded extends Error {
  readonly request: FileRequest;
  constructor(request: FileRequest) {
    super(request.path);
    this.request = request;
  }
}

/** The writable layer and the volumes, as far as the script has read or written them. */
class LoadedLayer extends Map<string, FileEntry> {
  readonly absent = new Set<string>();
  /** The changes of the running file operation, with what they replaced. */
  changes: { readonly path: string; readonly entry: FileEntry; readonly before: FileEntry | undefined }[] =
    [];
  isStored: (path: string) => boolean = () => true;

  override get(path: string): FileEntry | undefined {
    const entry = super.get(path);
    if (entry !== undefined || this.absent.has(path) || !this.isStored(path)) return entry;
    throw new NotLoaded({ do: 'read', path });
  }

  override set(path: string, entry: FileEntry): this {
    this.changes.push({ path, entry, before: super.get(path) });
    return super.set(path, entry);
  }

  load(path: string, entry: FileEntry | undefined): void {
    if (entry === undefined) super.delete(path);
    else super.set(path, entry);
  }
}

export class LiveFileView {
  readonly files: ContainerFiles;
  readonly #layer = new LoadedLayer();
  readonly #listings = new Map<string, readonly string[]>();
  readonly #ask: (request: ScriptRequest) => Promise<ScriptAnswer>;

  constructor(container: ContainerDefinition, ask: (request: ScriptRequest) => Promise<ScriptAnswer>) {
    this.#ask = ask;
    const image = visibleImageOf(container);
    const mounts = mountsOf(container);
    // Scripts do not replace the image's folders and programs, so looking up a command needs no request.
    this.#layer.isStored = (path) => {
      if (mounts.some(({ target }) => isInside(path, target))) return true;
      if (path === '/' || image.get(path)?.kind === 'folder' || KERNEL_PATH.test(path)) return false;
      const isProgram =
        /^(?:\/usr)?\/s?bin\/|^\/usr\/local\/sbin/.test(path) || PROGRAM_NAMES.includes(posix.basename(path));
      return !isProgram && !mounts.some(({ target }) => isInside(target, path));
    };
    const storedNames = (path: string) => {
      const names = this.#listings.get(path);
      if (names === undefined) throw new NotLoaded({ do: 'list', path });
      return names;
    };
    this.files = { image, mounts, written: this.#layer, read: new Set(), storedNames };
  }

  /** Forgets what other processes may have changed while time passed. */
  forget(): void {
    for (const path of this.#layer.keys()) if (this.#layer.isStored(path)) this.#layer.delete(path);
    this.#layer.absent.clear();
    this.#listings.clear();
  }

  async use<Result>(operation: () => Result): Promise<Result> {
    for (;;) {
      const changes: LoadedLayer['changes'] = [];
      this.#layer.changes = changes;
      let missing: FileRequest | null = null;
      try {
        return operation();
      } catch (error) {
        if (!(error instanceof NotLoaded)) throw error;
        missing = error.request;
        for (const { path, before } of changes.splice(0).reverse()) this.#layer.load(path, before);
      } finally {
        for (const { path, entry } of changes) await this.#ask({ do: 'write', path, entry });
      }
      const answer = await this.#ask(missing);
      if (answer.kind === 'names') this.#listings.set(missing.path, answer.names);
      else if (answer.kind === 'entry' && answer.entry !== null) this.#layer.load(missing.path, answer.entry);
      else this.#layer.absent.add(missing.path);
    }
  }
}

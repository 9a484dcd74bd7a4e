/** How the files of a package manager are searched for one package. */
import { parse } from 'smol-toml';

/**
 * Returns the version or range that a file gives for a package: empty if it gives none, and undefined if the
 * package is not in the file.
 */
export type Finder = (text: string, name: string) => string | undefined;

/** Like {@link Finder}. `range` is from the manifest, and selects among several locked versions. */
type LockFinder = (text: string, name: string, range: string) => string | undefined;

/** Each pattern matches a path relative to the project's folder. Earlier entries win. */
export interface EcosystemFiles {
  /** The files that declare the project's own dependencies. */
  readonly manifests: readonly (readonly [RegExp, Finder])[];
  /** The files that fix versions, also of indirect dependencies. */
  readonly locks: readonly (readonly [RegExp, LockFinder])[];
  /** True if a manifest keeps the package out although another dependency brings it. */
  excludes?(text: string, name: string): boolean;
}

export const escapeName = (name: string) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

export const withoutHashComments = (text: string) => text.replace(/(?:^|[ \t])#.*$/gm, '');

export const withoutXmlComments = (text: string) => text.replace(/<!--[\s\S]*?-->/g, '');

/** Returns the string or other value at a path in a JSON text. Undefined if the text is not JSON. */
export function jsonAt(text: string, ...path: readonly string[]): unknown {
  try {
    return path.reduce((value, key) => value?.[key], JSON.parse(text));
  } catch {
    return undefined;
  }
}

type ManifestTable = Readonly<Record<string, unknown>>;

/** Empty if the value is neither a table nor a list. */
export const tableOf = (value: unknown): ManifestTable =>
  typeof value === 'object' && value !== null ? (value as ManifestTable) : {};

/** Empty if the text is not TOML. */
export function parseToml(text: string): ManifestTable {
  try {
    return parse(text);
  } catch {
    return {};
  }
}

export const stringOf = (value: unknown) => (typeof value === 'string' ? value : undefined);

/** The text of the first XML element of that name. */
export function elementText(xml: string, name: string): string | undefined {
  return new RegExp(`<${escapeName(name)}>\\s*([^<]*?)\\s*</`).exec(xml)?.[1];
}

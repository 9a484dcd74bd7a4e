/** Gives rendered manifests the positions of their templates, and finds the text at a position. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import type { ManifestFile } from './manifestFiles.ts';

interface ManifestLine {
  readonly text: string;
  readonly line: number;
}

export class SourceLines {
  readonly files: readonly ManifestFile[];
  readonly #lines: ReadonlyMap<ManifestFile, readonly string[]>;
  readonly #rendered = new Map<Position, readonly [ManifestFile, line: number]>();

  constructor(files: readonly ManifestFile[]) {
    this.files = files;
    this.#lines = new Map(files.map((file) => [file, file.text.split('\n')]));
  }

  /** The line that is `offset` lines below a node's position. */
  lineAt(at: Position, offset = 0): ManifestLine | undefined {
    const [file, start] = this.#rendered.get(at) ?? [
      this.files.find((each) => each.file === at.file),
      at.line,
    ];
    const index = start + offset - 1;
    const text = file && this.#lines.get(file)![index];
    return text === undefined ? undefined : { text, line: file!.lineNumbers?.[index] ?? index + 1 };
  }

  inTemplate(position: Position, file: ManifestFile): Position {
    if (file.lineNumbers === undefined) return position;
    const at = { ...position, line: file.lineNumbers[position.line - 1] ?? position.line };
    this.#rendered.set(at, [file, position.line]);
    return at;
  }

  withTemplatePositions(node: YamlNode, file: ManifestFile): YamlNode {
    if (file.lineNumbers === undefined) return node;
    const at = this.inTemplate(node.at, file);
    if (node.kind === 'scalar') return { ...node, at };
    if (node.kind === 'list')
      return { ...node, at, items: node.items.map((item) => this.withTemplatePositions(item, file)) };
    const entries = new Map(node.entries);
    for (const [key, { keyAt, value }] of entries)
      entries.set(key, {
        keyAt: this.inTemplate(keyAt, file),
        value: this.withTemplatePositions(value, file),
      });
    return { ...node, at, entries };
  }
}

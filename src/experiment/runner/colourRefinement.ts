/**
 * Tells names apart by what is said about them, whatever they are called (colour refinement, as in tests for
 * isomorphic graphs).
 */
import { mix } from '../../../models/random.ts';

export interface Relation {
  /** What is said, without the names. */
  readonly text: string;
  readonly names: readonly string[];
}

const hash = (one: number, other: number): number => mix(mix(one ^ 0x1e3779b9) + other);

/** Returns a function that gives two ways to mark names the same number if nothing but a renaming tells them apart. */
export function createRefiner(relations: readonly Relation[]): (markOf: (name: string) => string) => number {
  const names = [...new Set(relations.flatMap((each) => each.names))];
  const indexOf = new Map(names.map((name, index) => [name, index]));
  const palette = new Map<string, number>();
  const colourOf = (text: string): number => palette.get(text) ?? palette.set(text, palette.size).size - 1;
  const edges = relations.map((each) => ({
    kind: colourOf(`text ${each.text}`),
    ends: each.names.map((name) => indexOf.get(name)!),
  }));
  // A sum of hashes does not depend on the order of the relations.
  const refine = (colours: Int32Array): Int32Array => {
    const next = colours.map((colour) => hash(colour, -1));
    for (const { kind, ends } of edges) {
      let edge = kind;
      for (const end of ends) edge = hash(edge, colours[end]!);
      for (let position = 0; position < ends.length; position++)
        next[ends[position]!]! += hash(edge, position);
    }
    return next;
  };
  return (markOf) => {
    let colours: Int32Array = Int32Array.from(names, (name) => colourOf(`mark ${markOf(name)}`));
    for (let count = 0, before = -1; count > before; colours = refine(colours))
      [before, count] = [count, new Set(colours).size];
    return colourOf(`all ${colours.sort()}`);
  };
}

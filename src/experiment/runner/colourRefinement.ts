/**
 * Tells names apart by what is said about them, whatever they are called (colour refinement, as in tests for
 * isomorphic graphs).
 */

export interface Relation {
  /** What is said, without the names. */
  readonly text: string;
  readonly names: readonly string[];
}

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
  const refine = (colours: readonly number[]): number[] => {
    const uses = names.map((): string[] => []);
    for (const { kind, ends } of edges) {
      const edge = colourOf(`edge ${kind} ${ends.map((end) => colours[end])}`);
      for (const [position, end] of ends.entries()) uses[end]!.push(`${edge}.${position}`);
    }
    return uses.map((each, index) => colourOf(`name ${colours[index]} ${each.sort()}`));
  };
  return (markOf) => {
    let colours = names.map((name) => colourOf(`mark ${markOf(name)}`));
    for (let count = 0; new Set(colours).size > count; colours = refine(colours))
      count = new Set(colours).size;
    return colourOf(`all ${colours.sort()}`);
  };
}

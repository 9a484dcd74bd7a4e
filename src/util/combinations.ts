/** Every way to take one item from each list. The last list varies fastest. */
export function combinations<Item>(lists: readonly (readonly Item[])[]): Item[][] {
  return lists.reduce<Item[][]>(
    (partial, items) => partial.flatMap((taken) => items.map((item) => [...taken, item])),
    [[]],
  );
}

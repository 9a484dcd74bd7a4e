/** Every way to take one item from each list. The last list varies fastest. */
export function combinations<Item>(lists: readonly (readonly Item[])[]): Item[][] {
  return lists.reduce<Item[][]>(
    (partial, items) => partial.flatMap((taken) => items.map((item) => [...taken, item])),
    [[]],
  );
}

/** Every way to take two items of a list, in the list's order. */
export function pairsOf<Item>(items: readonly Item[]): [Item, Item][] {
  return items.flatMap((one, index) => items.slice(index + 1).map((other): [Item, Item] => [one, other]));
}

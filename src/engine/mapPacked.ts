/**
 * Like `items.map(transform)`, for arrays that are read at every event. Once V8 has optimised the code around
 * a `map`, its arrays get a different hidden class, which deoptimises all code that reads them.
 */
export function mapPacked<Item, Result>(items: readonly Item[], transform: (item: Item) => Result): Result[] {
  const results: Result[] = [];
  for (const item of items) results.push(transform(item));
  return results;
}

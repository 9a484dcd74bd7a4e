/** Gives a member the key that released JSON output has for it, and keeps the order of the keys. */
export function withRenamedKey<T extends object>(value: T, member: keyof T, jsonKey: string): object {
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key === member ? jsonKey : key, each]),
  );
}

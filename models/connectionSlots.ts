/**
 * Arrays indexed by connection number. Numbers are never reused, so `serve` would grow with every connection. Past
 * a length that few runs reach, a freed slot becomes a hole, and V8 stores the array sparsely.
 */
export const DENSE_SLOTS = 16_384;

export function freeSlot<Slot>(slots: Slot[], index: number, empty: Slot): void {
  if (index < DENSE_SLOTS) slots[index] = empty;
  else delete slots[index];
}

/** A copy, in the order of the connections. */
export function usedSlots<Slot>(slots: readonly Slot[]): NonNullable<Slot>[] {
  // `filter` would visit every hole.
  const present = slots.length > DENSE_SLOTS ? Object.values(slots) : slots;
  return present.filter((slot): slot is NonNullable<Slot> => slot !== null && slot !== undefined);
}

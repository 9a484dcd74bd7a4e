/** Helpers that cache computed values. */

/** Computes a value on first use and returns the same value afterwards. */
export function lazy<Value>(compute: () => Value): () => Value {
  let cached: { readonly value: Value } | null = null;
  return () => {
    cached ??= { value: compute() };
    return cached.value;
  };
}

/** Caches results by the identity of the input, which must be immutable. */
export function memoize<Input extends object, Result>(
  compute: (input: Input) => Result,
): (input: Input) => Result {
  const cache = new WeakMap<Input, Result>();
  return (input) => {
    let result = cache.get(input);
    if (result === undefined) {
      result = compute(input);
      cache.set(input, result);
    }
    return result;
  };
}

/** Caches results by a text. A full cache starts anew, which bounds its memory. */
export function memoizeText<Result>(
  compute: (text: string) => Result,
  maxTexts = 500,
): (text: string) => Result {
  const cache = new Map<string, Result>();
  return (text) => {
    let result = cache.get(text);
    if (result === undefined) {
      if (cache.size >= maxTexts) cache.clear();
      result = compute(text);
      cache.set(text, result);
    }
    return result;
  };
}

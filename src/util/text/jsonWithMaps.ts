/** JSON serialization that preserves Maps, which are stored as lists of pairs. */

const MAP_KEY = '$map';

function replacer(_key: string, value: unknown): unknown {
  return value instanceof Map ? { [MAP_KEY]: [...value] } : value;
}

function reviver(_key: string, value: unknown): unknown {
  const isMap = typeof value === 'object' && value !== null && MAP_KEY in value;
  return isMap ? new Map(value[MAP_KEY] as [unknown, unknown][]) : value;
}

export function stringifyWithMaps(data: unknown): string {
  return JSON.stringify(data, replacer);
}

export function parseWithMaps<Data>(text: string): Data {
  return JSON.parse(text, reviver) as Data;
}

/** Plain data as text that another machine reads: JSON, with Maps as lists of pairs. */

const MAP = '$map';

function written(_key: string, value: unknown): unknown {
  return value instanceof Map ? { [MAP]: [...value] } : value;
}

function read(_key: string, value: unknown): unknown {
  const isMap = typeof value === 'object' && value !== null && MAP in value;
  return isMap ? new Map(value[MAP] as [unknown, unknown][]) : value;
}

export function plainText(data: unknown): string {
  return JSON.stringify(data, written);
}

export function fromPlainText<Data>(text: string): Data {
  return JSON.parse(text, read) as Data;
}

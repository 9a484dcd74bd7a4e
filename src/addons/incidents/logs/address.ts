/** Parses and formats `host:port` addresses as they appear in logs. */

export interface LogAddress {
  /** An IP address without brackets, or a hostname. */
  readonly host: string;
  readonly port: string;
}

/** Parses `10.0.0.2:6379`, `[fd00::2]:6379` or `fd00::2:6379`. Null if there is no port. */
export function parseAddress(text: string): LogAddress | null {
  const match = /^(?:\[([^\]]+)\]|(.+)):(\d{1,5})$/.exec(text);
  return match === null ? null : { host: (match[1] ?? match[2])!, port: match[3]! };
}

export function addressKey({ host, port }: LogAddress): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Matches an address placeholder that was never filled in: `192.168.1.XXX`, `<master-ip>`, `${MASTER_HOST}`.
 */
const PLACEHOLDER = /[<>${}]|^\d+\.\d+\.|^x+(?:\.x+){3}$/i;

/** Whether a host is a placeholder. Call only for hosts that are not IP addresses, since those match too. */
export function isPlaceholder(host: string): boolean {
  return PLACEHOLDER.test(host);
}

export const PLACEHOLDER_HINT = 'write the address of the master there: Redis fills in nothing';

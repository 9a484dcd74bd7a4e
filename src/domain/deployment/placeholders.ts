/** What stands in a file for an address that nobody has filled in: `192.168.1.XXX`, `<master-ip>`, `${MASTER_HOST}`. */
const PLACEHOLDER = /[<>${}]|^\d+\.\d+\.|^x+(?:\.x+){3}$/i;

/** Of hosts that are no addresses. */
export function isPlaceholder(host: string): boolean {
  return PLACEHOLDER.test(host);
}

export const FILL_IN = 'write the address of the master there: Redis fills in nothing';

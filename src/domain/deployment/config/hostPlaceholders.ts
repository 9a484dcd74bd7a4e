/** Detects addresses in configuration files that are still a template's placeholder. */

/**
 * Matches an address placeholder that was never filled in: `192.168.1.XXX`, `<master-ip>`, `${MASTER_HOST}`.
 */
const PLACEHOLDER = /[<>${}]|^\d+\.\d+\.|^x+(?:\.x+){3}$/i;

/** Whether a host is a placeholder. Rule out IP addresses first, because the pattern matches them too. */
export function isPlaceholder(host: string): boolean {
  return PLACEHOLDER.test(host);
}

export const PLACEHOLDER_HINT =
  'replace the placeholder with the address of the master (Redis does not expand variables)';

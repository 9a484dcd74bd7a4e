/** An id under `allow` is a rule, which each part after a slash narrows, as in `follow-up-faults/partition/downtime`. */

export const ruleOfId = (id: string): string => id.split('/')[0]!;

/** The result needs no quotes in a shell, a YAML list or a comment. */
export function narrowId(id: string, subject: string): string {
  const words = subject.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return `${id}/${words.join('-')}`;
}

/** Whether `allowed` is the id itself, or its part before one of its slashes. */
export const coversId = (allowed: string, id: string): boolean => `${id}/`.startsWith(`${allowed}/`);

/** A browser cannot render charts or playbooks. */
export const readRendered = (): null => null;

export function plainOrRendered<Source>(_path: string, plain: Source | Error): Source {
  if (plain instanceof Error) throw plain;
  return plain;
}

import type { Deployment } from '../deployment.ts';

/** Why a change is rejected. Quotes Redis's error message if Redis would reject it. */
export interface ChangeRefusal {
  readonly message: string;
  readonly expected: string;
}

export type ChangeResult = { readonly deployment: Deployment } | { readonly refusal: ChangeRefusal };

export function refuseChange(message: string, expected: string): ChangeResult {
  return { refusal: { message, expected } };
}

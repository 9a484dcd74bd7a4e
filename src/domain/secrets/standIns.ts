/** Chooses the stand-ins of secrets: equal secrets get equal ones, and a digest follows its secret. */
import { sha256 } from '../../../models/acl/sha256.ts';

/** Redis checks the form of a SHA-256 digest. */
const DIGEST = /^[0-9a-f]{64}$/;

/** Maps each secret, and its digest, to its stand-in. */
export function standInsOf(secrets: readonly string[]): Map<string, string> {
  const standIns = new Map<string, string>();
  const digests = new Set(secrets.map(sha256));
  for (const [index, secret] of secrets.filter((each) => !digests.has(each)).entries()) {
    const name = `secret-${index + 1}`;
    const standIn = DIGEST.test(secret) ? sha256(name) : name;
    standIns.set(secret, standIn).set(sha256(secret), sha256(standIn));
  }
  return standIns;
}

import { X509Certificate } from 'node:crypto';
import { recorded } from '../util/recordedReads.ts';

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

const isPast = recorded('is-past', (atMs: number): boolean => atMs < Date.now());

function endMsOf(pem: string): number[] {
  try {
    return [Date.parse(new X509Certificate(pem).validTo)];
  } catch {
    return [];
  }
}

/** The day on which a PEM file expired: a chain with any certificate, and a bundle of authorities with its last. Null if it has not, or is unreadable. */
export function expiryDayOf(text: string, isBundle: boolean): string | null {
  const endsMs = (text.match(PEM_CERTIFICATE) ?? []).flatMap(endMsOf).sort((a, b) => a - b);
  const endMs = endsMs.at(isBundle ? -1 : 0);
  return endMs !== undefined && isPast(endMs) ? new Date(endMs).toISOString().slice(0, 10) : null;
}

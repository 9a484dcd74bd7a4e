import { X509Certificate } from 'node:crypto';

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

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
  return endMs !== undefined && endMs < Date.now() ? new Date(endMs).toISOString().slice(0, 10) : null;
}

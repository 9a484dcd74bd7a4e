/**
 * The subset of DNS (RFC 1035) that a hostname resolver needs: one question, answered with an IPv4 address,
 * no data or NXDOMAIN.
 */

const HEADER_BYTES = 12;
const TYPE_A = 1;
/** Header flags: response, authoritative, recursion desired, recursion available. */
const RESPONSE_FLAGS = 0x8580;
const NXDOMAIN = 3;
/**
 * The start of an answer record: a pointer to the question's name, type A, class IN, TTL 0, 4 bytes of data.
 */
const A_RECORD_PREFIX = Buffer.from([0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 0, 0, 4]);

function parseLabels(query: Buffer): { readonly labels: readonly string[]; readonly end: number } {
  const labels: string[] = [];
  let offset = HEADER_BYTES;
  for (let length = query[offset]!; length > 0; length = query[offset]!) {
    labels.push(query.toString('latin1', offset + 1, offset + 1 + length));
    offset += 1 + length;
  }
  return { labels, end: offset + 1 };
}

/** Returns the queried hostname in lower case. */
export function queriedHostname(query: Buffer): string {
  return parseLabels(query).labels.join('.').toLowerCase();
}

/** Builds the response to a query. A null `address` gives NXDOMAIN. */
export function buildDnsResponse(query: Buffer, address: string | null): Buffer {
  const { end } = parseLabels(query);
  const hasAnswer = address !== null && query.readUInt16BE(end) === TYPE_A;
  const header = Buffer.alloc(HEADER_BYTES);
  query.copy(header, 0, 0, 2);
  header.writeUInt16BE(RESPONSE_FLAGS | (address === null ? NXDOMAIN : 0), 2);
  header.writeUInt16BE(1, 4);
  header.writeUInt16BE(hasAnswer ? 1 : 0, 6);
  const answer = hasAnswer ? [A_RECORD_PREFIX, Buffer.from(address.split('.').map(Number))] : [];
  return Buffer.concat([header, query.subarray(HEADER_BYTES, end + 4), ...answer]);
}

import { expect, test } from 'vitest';
import { connectionErrorText } from '../../../src/domain/secrets/connectionError.ts';

test.each([
  ['getaddrinfo ENOTFOUND qvz', 'ENOTFOUND', 'the name does not resolve'],
  [
    "Host: a. is not in the cert's altnames: qvz",
    'ERR_TLS_CERT_ALTNAME_INVALID',
    'TLS failed: ERR_TLS_CERT_ALTNAME_INVALID',
  ],
  ['bind qvz', 'EADDRNOTAVAIL', 'EADDRNOTAVAIL'],
  ["ERR unknown command 'auth', with args beginning with: 'qvz' ", undefined, "ERR unknown command 'auth'"],
  ['Protocol error, got "q" as reply type byte. qvz', undefined, 'its reply is not in the protocol of Redis'],
  ['qvz', undefined, 'an unknown Error'],
])('%s is told in known words', (message, code, shown) => {
  const text = connectionErrorText(Object.assign(new Error(message), { code }));
  expect(text).toContain(shown);
  expect(text).not.toContain('qvz');
});

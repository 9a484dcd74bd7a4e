import { expect, test } from 'vitest';
import { shareWarning } from '../../src/lab/shareLink.ts';

test.each(['http://127.0.0.1:4000/', 'http://localhost/', 'https://lab.localhost/', 'http://[::1]:80/'])(
  'a link to %s gets a warning that suggests --export',
  (url) => {
    expect(shareWarning(new URL(url), false)).toMatch(/points at localhost.*--export/);
  },
);

test('a link to a file gets a warning that suggests sending the file, if it is self-contained', () => {
  const url = new URL('file:///home/me/lab.html');
  expect(shareWarning(url, true)).toMatch(/points at a local file.*Send this HTML file/);
  expect(shareWarning(url, false)).toMatch(/points at a local file.*--export/);
});

test.each(['https://example.org/lab/', 'https://localhost.example.org/'])(
  'a link to %s gets no warning',
  (url) => {
    expect(shareWarning(new URL(url), true)).toBeNull();
  },
);

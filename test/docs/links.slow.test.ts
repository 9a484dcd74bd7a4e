/** Checks that links in Markdown files, and mentions of the docs in code, lead to files and headings in the package. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const { files } = JSON.parse(readFileSync('package.json', 'utf8'));
const packed = [...files, 'README.md', 'LICENSE', 'package.json'];
const filesIn = (path) =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .filter((name) => name !== 'node_modules')
        .flatMap((name) => filesIn(join(path, name)))
    : [path];
const pages = packed
  .filter((path) => !/^(!|dist)/.test(path))
  .flatMap(filesIn)
  .filter((path) => path.endsWith('.md'));

/** A user's runbook, in the help of `rehearse`. */
const SAMPLE_PATH = 'docs/redis.md';

const proseOf = (page) => readFileSync(page, 'utf8').replace(/^```[\s\S]*?^```/gm, '');

function anchorsOf(page) {
  return [...proseOf(page).matchAll(/^#+ (.*)$/gm)].map(([, title]) =>
    title
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

/** The links of a page, relative to the package's root. */
function linksOf(page) {
  return [...proseOf(page).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link]) =>
    link.startsWith('#') ? page + link : join(dirname(page), link),
  );
}

function isBroken(link) {
  const [target, anchor] = link.split('#');
  const isPacked = packed.some((root) => target === root || target.startsWith(`${root}/`));
  return !isPacked || !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
}

test.each(pages)('the links in %s work in the installed package', (page) => {
  expect(linksOf(page).filter(isBroken)).toEqual([]);
});

test('every page that a message, comment or script names exists', () => {
  const roots = ['src', 'models', 'properties', 'scripts', 'bench', 'examples', '.ci', 'CONTRIBUTING.md'];
  const mentions = roots.flatMap(filesIn).flatMap((file) =>
    (readFileSync(file, 'utf8').match(/\bdocs\/[\w/-]+\.md(#[\w-]+)?/g) ?? []).map((link) => ({
      file,
      link,
    })),
  );
  expect(mentions).not.toEqual([]);
  expect(mentions.filter(({ link }) => link !== SAMPLE_PATH && isBroken(link))).toEqual([]);
});

test('links lead from the README to every page of the docs', () => {
  const reached = new Set(['README.md']);
  for (const page of reached) {
    for (const [target] of linksOf(page).map((link) => link.split('#'))) {
      if (pages.includes(target)) reached.add(target);
    }
  }
  expect(pages.filter((page) => page.startsWith('docs/') && !reached.has(page))).toEqual([]);
});

test.each(pages.filter((page) => /contributing/i.test(page)))(
  'the source files that %s names exist',
  (page) => {
    const paths = proseOf(page).match(/(?<![\w/])(?:src|models|scripts|test)\/[\w/-]+\.ts\b/g) ?? [];
    expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  },
);

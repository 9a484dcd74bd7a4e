/** Gives odd names to the escapers, and reads the results back with real parsers. */
import { execFileSync } from 'node:child_process';
import { parse as parseCsv } from 'csv-parse/sync';
import fc from 'fast-check';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { SaxesParser } from 'saxes';
import { expect, test } from 'vitest';
import { junitXml } from '../../../src/cli/junit.ts';
import { printText } from '../../../src/cli/printing.ts';
import { html } from '../../../src/util/html/markup.ts';
import {
  csvCell,
  escapeControls,
  escapeLine,
  escapeMarkdown,
  formatGitHubAnnotation,
  markdownCode,
  pathToUri,
} from '../../../src/util/text/escapes.ts';
import { shellCommand } from '../../../src/util/text/shellCommand.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { ACTIVE_TEXT, oddNames } from '../../support/oddNames.ts';

const forOddNames = (check) => fc.assert(fc.property(oddNames, check), { numRuns: 1_000 });

function printed(text, colour = false) {
  const parts = [];
  const out = { write: (part) => parts.push(part) > 0, once() {} };
  printText({ out, err: out, colour }, text);
  return parts.join('');
}

test('printed text has nothing that acts on a terminal or a CI runner', () => {
  forOddNames((name) => {
    expect(printed(name)).not.toMatch(ACTIVE_TEXT);
    expect(html`${name}`.markup).not.toMatch(/[<>"']/);
    expect(escapeLine(name)).not.toContain('\n');
  });
});

test('in colour, only the colours of the report get through', () => {
  const { red } = createPaint(true);
  expect(printed(red('a\x1b[2Jb\x1b]0;c\x07'), true)).toBe(`${red('a\\u001b[2Jb\\u001b]0;c\\u0007')}\n`);
});

test('printed JSON parses back to the same text', () => {
  forOddNames((name) => {
    const text = printed(JSON.stringify({ [name]: [name] }));
    expect(text).not.toMatch(ACTIVE_TEXT);
    expect(JSON.parse(text)).toEqual({ [name]: [name] });
  });
});

test('printed JUnit XML parses back to the same text, but for what XML cannot hold', () => {
  forOddNames((name) => {
    const xml = printed(junitXml(name, name, [{ name, status: 'failed', message: name, details: name }]));
    const texts = [];
    const parser = new SaxesParser();
    parser.on('attribute', ({ name: key, value }) => /name|message/.test(key) && texts.push(value));
    parser.on('text', (text) => texts.push(text));
    parser.write(xml).close();
    const expected = name
      .replaceAll('\0', '\\u0000')
      .replaceAll('\x07', '\\u0007')
      .replaceAll('\x1b', '\\u001b')
      .replaceAll('\uffff', '\\uffff');
    expect(xml).not.toMatch(ACTIVE_TEXT);
    expect(texts.filter((text) => text === expected).length).toBeGreaterThanOrEqual(5);
  });
});

test('a CSV cell is no formula, and has no control code, and parses back but for an apostrophe before a formula', () => {
  forOddNames((name) => {
    const [[cell, number], ...more] = parseCsv(`${csvCell(name)},${csvCell(-1.5)}\n`);
    expect([number, more]).toEqual(['-1.5', []]);
    expect(cell).not.toMatch(/^(?:\s*[=+\-@]|[\t\r])/);
    expect(cell).not.toMatch(ACTIVE_TEXT);
    expect([escapeControls(name), escapeControls(`'${name}`)]).toContain(cell);
  });
});

test('Markdown shows a name as text or code, and never as a mention', () => {
  const contentOf = (markdown) =>
    fromMarkdown(markdown).children.flatMap(({ type, children }) =>
      type === 'paragraph' ? children.map((child) => [child.type, child.value]) : [[type]],
    );
  forOddNames((name) => {
    const shown = escapeLine(name).trim();
    fc.pre(shown !== '');
    const parts = contentOf(escapeMarkdown(name));
    expect(parts.map(([, value]) => value).join('')).toBe(shown);
    for (const [type, value] of parts)
      expect(type).toBe(/(?<![a-z\d])@[a-z\d]/i.test(value) ? 'inlineCode' : 'text');
    expect(escapeMarkdown(name).replace(/\\./g, '')).not.toContain('|');
    expect(contentOf(`Run ${markdownCode(`x ${name}`)}`)[1]).toEqual(['inlineCode', escapeLine(`x ${name}`)]);
  });
});

test('an annotation is one command with one title', () => {
  forOddNames((name) => {
    const line = formatGitHubAnnotation('error', { title: name }, name);
    expect(line).toMatch(/^::error title=[^:,\n]+::.+$/);
    expect(line.slice(2)).not.toMatch(ACTIVE_TEXT);
  });
});

test('the URI of a path leads to that path', () => {
  forOddNames((name) => {
    const path = `${name.replaceAll('/', '')}x/redis.conf`;
    expect(decodeURIComponent(new URL(pathToUri(path, '/'), 'file:///').pathname)).toBe(`/${path}`);
  });
});

test('bash reads the arguments of a printed command back', () => {
  const names = fc.sample(oddNames, 500).filter((name) => !name.includes('\0'));
  const command = printed(shellCommand(['printf', '%s\\0', ...names]));
  expect(command.trimEnd()).not.toContain('\n');
  const output = execFileSync('bash', { input: command, encoding: 'utf8' });
  expect(output.split('\0').slice(0, -1)).toEqual(names);
});

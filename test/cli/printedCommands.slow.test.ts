/** Each of our own commands that a hint or a saved screen shows is accepted by the parser. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { COMMANDS, parseArguments } from '../../src/main.ts';
import { VALUES } from './listedFlags.ts';

/** Stands for the `${…}` of a template. */
const HOLE = 'HOLE';
const START = new RegExp(`(?<![\\w/-])sentinelsim (${COMMANDS.map(({ name }) => name).join('|')})(?= )`, 'g');
const WORD = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;
const PLACEHOLDER = /^(?:[A-Z][A-Z_]*|<\w+>)$/;
/** A flag, a placeholder, a path, a URL or a quotation, unlike a word of a sentence. */
const ARGUMENT = /^(?:-|\.$|["'<A-Z]|[\w.@-]*[/:=.][\w/])/;

const filesIn = (folder, name) =>
  readdirSync(folder, { recursive: true })
    .map((path) => join(folder, path))
    .filter((path) => name.test(path));

function stringsIn(file) {
  const strings = [];
  const visit = (node) => {
    if (ts.isStringLiteralLike(node) || ts.isJsxText(node)) strings.push(node.text);
    if (ts.isTemplateExpression(node))
      strings.push(
        [node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join(HOLE),
      );
    ts.forEachChild(node, visit);
  };
  const text = readFileSync(file, 'utf8');
  if (text.includes('sentinelsim ')) visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest));
  return strings;
}

/** The first line of a screen is what the test has typed. */
function textsOfScreen(file) {
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => !line.startsWith('$ '));
  if (!/json/.test(file)) return lines;
  return lines.flatMap((line) => line.match(/"(?:\\.|[^"\\])*"/g) ?? []).map((text) => JSON.parse(text));
}

/** The arguments end with their item of a row, with their clause, or where the sentence goes on. */
function argumentsAt(rest, isPasted) {
  const taken = [];
  for (const word of rest.split('  ')[0].match(WORD) ?? []) {
    const isValue = /^--?\w/.test(taken.at(-1) ?? '') && (taken.at(-1) in VALUES || taken.at(-1) === '-f');
    if (/^[·(|#>]/.test(word) || !(isPasted || isValue || ARGUMENT.test(word))) break;
    const bare = word.replace(/(?<=.)[.,;:)]+$/, '');
    taken.push(bare);
    if (bare !== word) break;
  }
  return splitCommandLine(taken.join(' ')).words;
}

/** A URL also passes for a path. */
function filledIn(name, words) {
  return words.map((word, index) => {
    if (!PLACEHOLDER.test(word) && !word.includes(HOLE)) return word;
    const flag = words[index - 1];
    return (VALUES[`${name} ${flag}`] ?? VALUES[flag])?.[0] ?? 'redis://kv';
  });
}

/** A name without arguments only mentions a command. */
function commandsIn(line) {
  return [...line.matchAll(START)].flatMap(({ 0: start, 1: name, index }) => {
    const isSentence = /\w\.$/.test(line);
    const isPasted = !isSentence && /(?:^(?:Next|Replay) +|Compare:|·|^ +) $/.test(line.slice(0, index));
    const words = argumentsAt(line.slice(index + start.length), isPasted);
    return words.length === 0 ? [] : [[name, ...filledIn(name, words)]];
  });
}

function refusalOf(args) {
  try {
    parseArguments(args);
    return [];
  } catch (error) {
    return `${args.join(' ')}: ${error.message}`;
  }
}

test.each([
  ['hints', () => filesIn('src', /\.tsx?$/).flatMap(stringsIn), 'snapshot redis://SENTINEL:26379'],
  [
    'saved screens',
    () => filesIn('test', /(?:savedOutputs|golden)[/\\].*\.(?:txt|md)$/).flatMap(textsOfScreen),
    'check examples/redis-ha',
  ],
])('the commands in %s are accepted', (_, texts, known) => {
  const commands = texts()
    .flatMap((text) => text.split('\n'))
    .flatMap(commandsIn);
  expect(commands.map((args) => args.join(' '))).toContain(known);
  expect([...new Set(commands.flatMap(refusalOf))]).toEqual([]);
});

test.each([
  'Or run sentinelsim import --zone +02:00, and wait.',
  'Next     sentinelsim run kv --fix · --verbose',
])('a wrong command is noticed in %j', (line) => expect(commandsIn(line).flatMap(refusalOf)).toHaveLength(1));

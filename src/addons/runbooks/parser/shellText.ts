/** Reads variables and functions from the text of shell commands, without running them. */

const DEFINITION = /^[^\S\n]*(?:function\s+([\w:-]+)(?:\s*\(\))?|([\w:-]+)\s*\(\))\s*\{/gm;

export interface ShellFunction {
  readonly body: string;
  /** Lines of the definition, starting at 1. */
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Finds the functions. A body ends on its first line, or at a brace with the indentation of its name. */
export function functionsIn(text: string): Map<string, ShellFunction> {
  const functions = new Map<string, ShellFunction>();
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  for (const { 0: head, 1: keywordName, 2: name, index } of text.matchAll(DEFINITION)) {
    const rest = text.slice(index + head.length);
    const indent = /^\s*/.exec(head)![0];
    const body =
      (/^[^\n]*[;\s]\}[^\S\n]*(?:#.*)?(?=\n|$)/.exec(rest) ??
        new RegExp(`^[\\s\\S]*?\\n${indent}\\}`).exec(rest))?.[0] ?? rest;
    functions.set(keywordName ?? name!, {
      body,
      firstLine: lineAt(index),
      lastLine: lineAt(index + head.length + body.length),
    });
  }
  return functions;
}

const withoutComments = (text: string): string => text.replace(/(?:^|\s)#.*$/gm, '');

/** Appends the bodies of the functions that the text calls, directly or not. */
export function withCalledFunctions(text: string, functions: ReadonlyMap<string, ShellFunction>): string {
  const texts = [withoutComments(text)];
  const seen = new Set<string>();
  for (const each of texts) {
    for (const [, word = ''] of each.matchAll(
      /(?:^|[;&|({`!]|\b(?:if|then|else|do|while|until)\s)\s*([\w:-]+)/gm,
    )) {
      if (functions.has(word) && !seen.has(word)) texts.push(withoutComments(functions.get(word)!.body));
      seen.add(word);
    }
  }
  return texts.join('\n');
}

/** `n=$((n + 1))` and `((n++))`, which count results and decide nothing. */
const COUNTING = /\b(\w+)=\$\(\(\s*\$?\1\s*\+\s*1\s*\)\)|\(\(\s*(\w+)\s*(?:\+\+|\+=\s*1)\s*\)\)/g;

export function countersIn(text: string): string[] {
  return [...text.matchAll(COUNTING)].map(([, assigned, incremented]) => assigned ?? incremented!);
}

export function assignedVariablesOf(text: string): Set<string> {
  const assigned = [
    ...text.matchAll(/(?<![\w$-])([A-Za-z_]\w*)\+?=|\b(?:for|mapfile -t)\s+(\w+)|\$\{(\w+):?=/g),
  ];
  const read = [...text.matchAll(/\bread\s((?:"[^"]*"|'[^']*'|[^;&|<\n])*)/g)].flatMap(
    ([, words = '']) => words.replace(/"[^"]*"|'[^']*'/g, '').match(/(?<!\S)[A-Za-z_]\w*/g) ?? ['REPLY'],
  );
  return new Set([...assigned.map(([, plain, looped, fallback]) => plain ?? looped ?? fallback!), ...read]);
}

export function localVariablesOf(text: string): Set<string> {
  return new Set(
    [...text.matchAll(/\blocal\s+(.*)/g)].flatMap(
      ([, rest = '']) => rest.match(/(?<!\S)[A-Za-z_]\w*(?==|\s|$)/g) ?? [],
    ),
  );
}

export function readVariablesOf(text: string): Set<string> {
  const plain = text.replace(COUNTING, '');
  const arithmetic = [...plain.matchAll(/\(\((.*?)\)\)/g)].flatMap(
    ([, inner = '']) => inner.match(/[A-Za-z_]\w*/g) ?? [],
  );
  return new Set([
    ...[...plain.matchAll(/\$\{?[#!]?([A-Za-z_]\w*)/g)].map(([, name]) => name!),
    ...arithmetic,
  ]);
}

const SHELL_VARIABLE =
  /^(?:BASH\w*|RANDOM|SECONDS|LINENO|E?UID|PPID|PIPESTATUS|FUNCNAME|OPTARG|REPLY|NF|NR)$/;

/** Returns the upper-case variables that the text needs from its environment: read without a default, never set. */
export function requiredVariablesOf(text: string): string[] {
  const assigned = assignedVariablesOf(text);
  const reads = withoutComments(text)
    .replace(/\\\$|'[^'\n]*'/g, '')
    .matchAll(/\$([A-Z][A-Z\d_]*)\b|\$\{([A-Z][A-Z\d_]*)(?:\}|:?\?)/g);
  const names = [...reads].map(([, plain, braced]) => plain ?? braced!);
  return [...new Set(names)].filter((name) => !assigned.has(name) && !SHELL_VARIABLE.test(name));
}

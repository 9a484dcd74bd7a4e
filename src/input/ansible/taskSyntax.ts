/** Tells the module of a task, and its arguments, from the keywords. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, childText, entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { coverageOf, kindOfModule } from './coverage.ts';
import type { Dict } from './jinja/values.ts';
import { dictFromYaml, pairsIn, splitWords } from './variables.ts';

export interface AnsibleTask {
  readonly node: YamlNode;
  readonly at: Position;
  /** Without its collection. */
  readonly module: string;
  readonly body: YamlNode;
  /** Not yet rendered. The key `''` has the arguments that are one text. */
  readonly args: Dict;
}

const isKeyword = (name: string): boolean =>
  name !== 'action' &&
  (/^(?:static|always_run)$/.test(name) || (!name.includes('.') && coverageOf(name) !== undefined));

export function parseTask(node: YamlNode): AnsibleTask | undefined {
  const others = entriesOf(node).filter(([name]) => !isKeyword(name) || name === 'block');
  const [key, entry] =
    others.find(([name]) => kindOfModule(name.split('.').at(-1)!) !== 'other') ?? others[0] ?? [];
  if (entry === undefined) return undefined;
  const body = entry.value;
  const words = body.kind === 'scalar' ? splitWords(body.text) : [];
  const module = key === 'action' ? (words.shift() ?? childText(body, 'module') ?? '') : key!;
  const pairs = pairsIn(words).map(
    ([name, value]) =>
      [name, value.replace(/\\([n"\\])/g, (_, each) => (each === 'n' ? '\n' : each))] as const,
  );
  const args = new Map([
    ...dictFromYaml(child(node, 'args')),
    ...pairs,
    ...(body.kind === 'mapping' ? dictFromYaml(body) : []),
  ]);
  if (key === 'action') args.delete('module');
  if (body.kind === 'scalar') args.set('', /include|import/.test(module) ? (words[0] ?? '') : body.text);
  return { node, at: node.at, module: module.split('.').at(-1)!, body, args };
}

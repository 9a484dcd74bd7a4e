/** How the owner of a deployment writes what a rule wants: a line of a configuration, a variable of an image, a value of a chart. */

import type { RedisDraft } from '../../domain/deployment/draft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/source.ts';
import type { Origin } from '../compose/readNodes.ts';
import { variableFor } from '../docker/bitnami/directives.ts';
import type { Edit } from './rule.ts';
import { type LintContext, nameOf } from './site.ts';
import { valueChange } from './values.ts';

const isYaml = ({ file }: Position) => /\.ya?ml$/.test(file);

/** `NAME=value`, `NAME: "value"`, as an entry of a list or not, without what follows. */
const ASSIGNMENT = /^(?:-\s+)?(["']?[\w.]+["']?\s*[:=]\s*["']?[^\s"'[{]+["']?)(?:\s+#.*)?$/;

/** The value that stands there, as it would be. */
function assigned(edit: Edit): string | null {
  const opened = readText(edit.at.file);
  const change = 'text' in opened ? valueChange(edit, opened.text.split(/\r?\n/)) : null;
  return ASSIGNMENT.exec(change?.after.trim() ?? '')?.[1] ?? null;
}

/** The service that a line is in. */
function originAt({ compose }: LintContext, { file, line }: Position): Origin | undefined {
  const above = [...(compose?.origins.values() ?? [])].filter(
    ({ place: { service } }) => service.at.file === file && service.at.line <= line,
  );
  return above.sort((a, b) => b.place.service.at.line - a.place.service.at.line)[0];
}

/** `down-after-milliseconds` → `downAfterMilliseconds` */
const camel = (directive: string) => directive.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** A mend that is a line of sentinel.conf, for those who write none. */
export function ownNotation(mend: string, edits: readonly Edit[], site: LintContext): string {
  const edit = edits.find(({ lines }) => lines.includes(mend));
  if (edit === undefined || !isYaml(edit.at)) return mend;
  const [, directive = '', , value = ''] = mend.split(' ');
  const said = assigned(edit);
  if (said !== null) return said;
  if (site.compose === null) return `sentinel.${camel(directive)}: ${value}`;
  const { image } = originAt(site, edit.at) ?? {};
  const variable = image?.flavour === 'bitnami' ? variableFor(mend, image.server!.product) : null;
  return variable === null ? mend : `${variable}=${value}`;
}

/** A line of redis.conf for one server. */
export function onNode(line: string, server: RedisDraft, site: LintContext): string {
  const image = site.compose?.origins.get(nameOf(server))?.image;
  const variable = image?.flavour === 'bitnami' ? variableFor(line, image.server!.product) : null;
  const [, value] = line.split(' ');
  return `${variable === null ? line : `${variable}=${value}`}, on ${nameOf(server)}`;
}

/** Lines of redis.conf that all servers shall have. */
export function onAllNodes(lines: readonly string[], server: RedisDraft, site: LintContext): string {
  if (site.compose === null && isYaml(server.node.at))
    return `under replica.configuration: ${lines.join(', ')}`;
  const image = site.compose?.origins.get(nameOf(server))?.image;
  if (image?.flavour !== 'bitnami') return `${lines.join(' and ')}, on all nodes`;
  const flags = lines.map((line) => `--${line}`).join(' ');
  return `${image.server!.product.toUpperCase()}_EXTRA_FLAGS=${flags}, on all nodes`;
}

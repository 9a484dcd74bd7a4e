/** Decides which of the errors for which Docker Compose refuses a project leave its Redis nodes readable. */

import { findDockerfile } from '../../platforms/containers/images/dockerfile.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import type { ComposeService } from './composeProject.ts';
import { looksLikeServer } from './serverHeuristics.ts';

function hasLine(node: YamlNode, line: Position): boolean {
  const isSame = (at: Position) => at.file === line.file && at.line === line.line;
  return (
    isSame(node.at) ||
    entriesOf(node).some(([, { keyAt, value }]) => isSame(keyAt) || hasLine(value, line)) ||
    (node.kind === 'list' && itemsOf(node).some((item) => hasLine(item, line)))
  );
}

/** Judges by names, the image and the Dockerfile, without starting the container. */
export function mayRunServer(service: ComposeService): boolean {
  const { image, build } = service;
  if (looksLikeServer(service) || imageFromName(image).server !== null) return true;
  if (build === null) return image === '' || /redis|valkey/i.test(image);
  const opened = 'text' in build.dockerfile ? build.dockerfile : readText(findDockerfile(build) ?? '');
  return (
    'text' in opened &&
    /^\s*FROM\s.*(?:redis|valkey|\$)|(?:redis|valkey)-(?:server|sentinel)/im.test(opened.text)
  );
}

/** Whether a line is only in the definitions of services that run no Redis server or Sentinel. */
export function isInApplication(at: Position, services: readonly ComposeService[]): boolean {
  const owners = services.filter(
    (service) => (service.at.file === at.file && service.at.line === at.line) || hasLine(service.yaml, at),
  );
  return owners.length > 0 && !owners.some(mayRunServer);
}

/** Whether the nodes can still be judged: the error is a missing password, the old format or a stray key. */
export function leavesNodesReadable({ code }: Diagnostic): boolean {
  return code === 'missing-password' || code === 'compose-format-1' || code === 'stray-key';
}

const lacksVariable = ({ code }: Diagnostic): boolean =>
  code === 'missing-variable' || code === 'missing-password';

export function asWarning(error: Diagnostic): Diagnostic {
  const isNamed = error.code === 'refused-by-docker' || lacksVariable(error);
  const message = isNamed ? error.message : `Docker Compose refuses the file: ${error.message}`;
  return { ...error, severity: 'warning', message, rule: 'does-not-start' };
}

const NAMED_VARIABLES = 3;

/** A checkout lacks the secrets of its applications, so the warnings about their variables become one. */
export function withVariablesMerged(
  problems: readonly Diagnostic[],
  services: readonly ComposeService[],
): readonly Diagnostic[] {
  const unset = problems.filter(
    (each) => each.severity === 'warning' && lacksVariable(each) && isInApplication(each.at, services),
  );
  if (unset.length < 2) return problems;
  const names = unset.slice(0, NAMED_VARIABLES).map(({ quoted }) => quoted!);
  if (unset.length > names.length) names.push(`${unset.length - names.length} more`);
  const message = `Docker Compose does not start without values for ${formatList(names)}, which other services than Redis need`;
  const { quoted: _, ...first } = unset[0]!;
  return [
    ...problems.filter((each) => !unset.includes(each)),
    { ...first, message, hint: 'set them in .env' },
  ];
}

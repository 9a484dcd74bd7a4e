/** Reads a deployment for `check`: whatever is wrong with it, as much of it as can be read. */
import { readBoxes } from '../../domain/deployment/boxes.ts';
import { FLAT } from '../../domain/deployment/deployment.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { checkStructure } from '../../domain/deployment/structure.ts';
import { type LintContext, siteOf } from '../../input/lint/site.ts';
import { containersOf, type Found, readFiles } from '../../input/load/loadDeployment.ts';
import { type Diagnostic, InputError } from '../../util/parsing/diagnostic.ts';
import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/source.ts';

/** What Docker Compose does not even read is a finding, too; a path that leads to no deployment is not. */
function refusedFile(error: unknown, path: string): LintContext {
  if (!(error instanceof InputError)) throw error;
  const { diagnostics } = error;
  const [first] = diagnostics;
  // Of configuration files alone it may only be unclear who is who.
  const isOther = ({ message, at, rule }: Diagnostic) =>
    (rule === undefined && !/\.ya?ml$/.test(at.file)) ||
    pathKind(at.file) !== 'file' ||
    NO_DEPLOYMENT.test(message);
  if (first === undefined || diagnostics.some(isOther)) throw error;
  const none = new Map();
  const problems = [...diagnostics];
  const draft = {
    file: pathKind(path) === 'folder' ? path : first.at.file,
    redis: [],
    sentinels: [],
    aliases: none,
    addresses: none,
    wiring: FLAT,
    problems,
  };
  return siteOf(draft, none, null);
}

const NO_DEPLOYMENT = /^(?:this is no compose file|the file has no services|cannot read|the file is)/;

/** @throws InputError when there is nothing to look at. */
export function inspect(path: string, reading: LoadOptions): LintContext {
  let found: Found;
  try {
    found = readFiles(path, reading, true);
  } catch (error) {
    return refusedFile(error, path);
  }
  return siteIn(found);
}

function siteIn({ draft: found, boxes, compose }: Found): LintContext {
  const { sentinels, redis, problems } = found;
  // Of Sentinels that do not start nobody knows what they would watch.
  const isRead = sentinels.length === 0 ? !hasErrors(problems) : true;
  const draft = checkStructure(found, isRead, true);
  const names = [...redis, ...sentinels].map(({ node }) => node.name);
  const own: Problems = [];
  const named = readBoxes(boxes, names, own);
  problems.push(...own);
  return siteOf(draft, named, compose === undefined ? null : containersOf(compose));
}

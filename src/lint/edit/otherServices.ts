/** An edit can reach services that are not simulated, through an anchor, `extends` or a shared file. */

import { resolve } from 'node:path';
import type { ComposeService } from '../../input/compose/composeProject.ts';
import { looksLikeSentinel, looksLikeServer } from '../../input/compose/serverHeuristics.ts';
import { entriesOf, toPlain } from '../../util/parsing/yamlTree.ts';
import { allServicesOf, type LintContext, nameOf } from '../lintContext.ts';
import { nodeDraftsOf } from '../repairs/repair.ts';

/** An application may share the variables of the nodes. */
function definitionOf(service: ComposeService): string {
  const entries = entriesOf(service.yaml).filter(
    ([key]) => key !== 'environment' || looksLikeServer(service),
  );
  return JSON.stringify(entries.map(([key, { value }]) => [key, toPlain(value)]));
}

/** The files that the service's server has read, or may read if a profile starts it. */
function serverFilesOf({ compose }: LintContext, service: ComposeService): string[] {
  if (compose!.project.inactive.includes(service))
    return looksLikeServer(service) ? service.mounts.flatMap(({ source }) => source ?? []) : [];
  return [...(compose!.withUnrelated ?? compose!).origins.values()].flatMap(({ instance, server }) =>
    instance.service.name === service.name ? [...server.files.read] : [],
  );
}

/** `files` are the absolute paths of the edited files. A spare Sentinel should follow the others. */
export function changesOtherServices(
  before: LintContext,
  after: LintContext,
  files: readonly string[],
): boolean {
  const { compose } = before;
  if (compose === null) return false;
  const own = [
    ...compose.failed,
    ...nodeDraftsOf(before).map((each) => compose.origins.get(nameOf(each))?.instance.service.name),
  ];
  return allServicesOf(before).some((service) => {
    if (own.includes(service.name)) return false;
    const edited = allServicesOf(after).find(({ name }) => name === service.name);
    if (edited === undefined || definitionOf(edited) !== definitionOf(service)) return true;
    return (
      !looksLikeSentinel(service) &&
      serverFilesOf(before, service).some((file) => files.includes(resolve(file)))
    );
  });
}

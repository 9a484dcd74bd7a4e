/** Client libraries that wait longer for a dead master than Sentinel does, unless they are told otherwise. */
import { advisedFor, MENDS, STAYING } from '../../domain/clients/mends.ts';
import { writtenOptions } from '../../domain/clients/writing.ts';
import { readText } from '../../util/parsing/source.ts';
import { besideServers, usedLibraries } from '../compose/usedLibraries.ts';
import { codeIn } from './code.ts';
import type { Fault } from './fault.ts';
import type { PlayedHit } from './rule.ts';
import { toldTo } from './services.ts';
import { type LintContext, nameOf } from './site.ts';

/** The names of options, without the groups that they are in. */
function namesOf(options: object): readonly string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null
      ? namesOf(value)
      : name === 'connect'
        ? [String(value)]
        : [name],
  );
}

/** Whether the code of an application sets any of the options that help. */
function isTold(folder: string, library: string): boolean {
  const names = MENDS[library]!.flatMap(namesOf);
  return codeIn(folder).some((file) => {
    const opened = readText(file);
    return 'text' in opened && names.some((name) => opened.text.toLowerCase().includes(name.toLowerCase()));
  });
}

/** Who is given the address of a server follows nobody, whatever it sets. */
function isPinned(site: LintContext, service: string): boolean {
  const servers = site.draft.redis.map(nameOf);
  return toldTo(site).some(
    (each) => each.service.name === service && each.nodes.some((name) => servers.includes(name)),
  );
}

export function patientClients(site: LintContext): readonly PlayedHit[] {
  if (site.compose === null) return [];
  const { project, origins } = site.compose;
  return usedLibraries(besideServers(project.services, origins)).flatMap(
    ({ library, service: name }): readonly PlayedHit[] => {
      const service = project.services.find((each) => each.name === name)!;
      if (!STAYING.includes(library) || isPinned(site, name) || isTold(service.build!.context, library))
        return [];
      const message = `${name} uses ${library}, which as it comes can wait for minutes for a master whose machine is gone, long after another one has taken over.`;
      const mend = writtenOptions(library, advisedFor(library)).join(', ');
      const fault: Fault = { outage: 'as-it-comes', group: site.groups[0], application: name, library };
      return [{ at: service.build!.at, message, mend, fault }];
    },
  );
}

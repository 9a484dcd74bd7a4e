/** `docker volume`. */
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandResult,
  combineResults,
  errorResult,
  hasOption,
  optionOf,
  parseOptions,
  successResult,
} from '../shell/hostCommand.ts';
import { formatColumns, renderTemplateRows } from './dockerFormat.ts';
import type { DockerSubcommand } from './dockerQueries.ts';

export function removeVolume({ runtime }: DockerHost, name: string): CommandResult {
  const user = runtime.containers.find(
    ({ state, mounts }) => !state.isRemoved && [...mounts.values()].includes(name),
  );
  if (user !== undefined)
    return errorResult(`Error response from daemon: remove ${name}: volume is in use - [${user.id}]`);
  runtime.storage.removeVolume(name);
  return successResult(`${name}\n`);
}

export const volume: DockerSubcommand = ({ args: [sub = 'ls', ...args] }, host) => {
  const { storage } = host.runtime;
  const options = parseOptions(
    args,
    sub === 'ls' ? 'f filter format' : 'filter format d driver o opt label',
    true,
  );
  if (sub === 'ls') {
    const pattern = /^name=(.*)/.exec(optionOf(options, 'f', 'filter') ?? '')?.[1] ?? '';
    const rows = storage
      .volumes()
      .flatMap((Name) => (Name.includes(pattern) ? { Driver: 'local', Name } : []));
    const format = hasOption(options, 'q', 'quiet') ? '{{.Name}}' : optionOf(options, 'format');
    if (format !== undefined) return successResult(renderTemplateRows(format, rows));
    return successResult(
      formatColumns([['DRIVER', 'VOLUME NAME'], ...rows.map(({ Driver, Name }) => [Driver, Name])]),
    );
  }
  if (sub === 'rm' || sub === 'remove')
    return combineResults(options.rest.map((name) => removeVolume(host, name)));
  // Without --all, Docker 23 and later prune only anonymous volumes.
  if (sub === 'prune' && hasOption(options, 'a', 'all'))
    for (const name of storage.volumes()) removeVolume(host, name);
  if (sub === 'create') storage.createVolumes(options.rest.filter((name) => /^\w[\w.-]*$/.test(name)));
  return successResult(options.rest.map((name) => `${name}\n`).join(''));
};

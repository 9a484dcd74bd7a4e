/** The rule files that a prometheus.yml names. */
import { basename, dirname, isAbsolute, join } from 'node:path';
import { addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind } from '../../../util/parsing/source.ts';
import type { PrometheusConfig } from './config.ts';

function matching(pattern: string): string[] {
  const folder = dirname(pattern);
  const escaped = basename(pattern).replace(/[.+^${}()|\\]/g, '\\$&');
  const name = new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`);
  return listFolder(folder)
    .filter((file) => name.test(file))
    .map((file) => join(folder, file))
    .filter((path) => pathKind(path) === 'file');
}

/** In a container the files stand elsewhere: then the end of their path leads to them from where prometheus.yml is. */
function placesOf(pattern: string, folder: string): string[] {
  if (!isAbsolute(pattern)) return [join(folder, pattern)];
  const parts = pattern.split('/').filter((part) => part !== '');
  return [pattern, ...parts.map((_, place) => join(folder, ...parts.slice(place)))];
}

export function ruleFilesOf({ path, ruleFiles }: PrometheusConfig, problems: Problems): string[] {
  return ruleFiles.flatMap(({ pattern, at }) => {
    const found = placesOf(pattern, dirname(path)).map(matching);
    const files = found.find((each) => each.length > 0) ?? [];
    if (files.length === 0) {
      addWarning(problems, at, 'there is no such rule file here', {
        found: pattern,
        hint: 'name the rule files after sentinelsim alerts',
      });
    }
    return files;
  });
}

/** Resolves the `rule_files` patterns of a prometheus.yml to files. */

import { basename, dirname, isAbsolute, join } from 'node:path';
import { matchesName } from '../../../util/fileGlobs.ts';
import { addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind } from '../../../util/parsing/readFiles.ts';
import type { PrometheusConfig } from './config.ts';

function expandGlob(pattern: string): string[] {
  const folder = dirname(pattern);
  return listFolder(folder)
    .filter((file) => matchesName(file, basename(pattern)))
    .map((file) => join(folder, file))
    .filter((path) => pathKind(path) === 'file');
}

/**
 * Returns the paths to try for a pattern. An absolute path is usually a path inside a container, so each of
 * its suffixes is also tried relative to the folder of prometheus.yml.
 */
function candidatePatterns(pattern: string, folder: string): string[] {
  if (!isAbsolute(pattern)) return [join(folder, pattern)];
  const parts = pattern.split('/').filter((part) => part !== '');
  return [pattern, ...parts.map((_, index) => join(folder, ...parts.slice(index)))];
}

export function findRuleFiles({ path, ruleFiles }: PrometheusConfig, problems: Problems): string[] {
  return ruleFiles.flatMap(({ pattern, at }) => {
    const matches = candidatePatterns(pattern, dirname(path)).map(expandGlob);
    const files = matches.find((each) => each.length > 0) ?? [];
    if (files.length === 0) {
      addWarning(problems, at, 'rule file not found', {
        shown: /^[\w./*?-]+\.(?:ya?ml|rules)$/.test(pattern) ? pattern : '',
        hint: 'pass the rule files on the command line',
      });
    }
    return files;
  });
}

import { hitsFromDiagnostics, oncePerMessage } from '../hits.ts';
import type { StaticRule } from '../rule.ts';
import { findUnreadConfigFiles, findUnusedVariables } from '../unusedSettings.ts';

export const settingWithoutEffect: StaticRule = {
  id: 'setting-without-effect',
  severity: 'warning',
  when: 'A variable, a configuration file or a line of one is given to a node, and nothing reads it.',
  costs: 'The owner believes in a quorum, a limit or a password that is not there.',
  fix: 'Remove it, or put it where it is read.',
  source: 'The start script of the container, which was run with another value',
  unplayed: 'said-elsewhere',
  find: (context) => [
    ...oncePerMessage(hitsFromDiagnostics(context, 'setting-without-effect')),
    ...(context.compose === null
      ? []
      : [...findUnusedVariables(context.compose), ...findUnreadConfigFiles(context.compose)]),
  ],
};

/** Reports a name of `--change` or `--vary` that is no setting, with the nearest one that works. */

import { directiveNames } from '../../../../models/redis/config/directives.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { intendedWord } from '../../../util/parsing/typoSuggestion.ts';
import { isShownValue, OMITTED } from '../../../util/text/shownWords.ts';
import { nodesInScope, scopeOf, scopesOf, withoutScope } from '../changeScope.ts';
import type { Deployment } from '../deployment.ts';
import { intendedSetting, isChangeable, isSettingOfNode, settingSuggestion } from './changes.ts';
import { expectedSettings, SETTINGS } from './settingTable.ts';

function nearestScopedName(name: string, deployment: Deployment): string | null {
  const [, first, second] = /^(.+)[.:/@ ](.+)$/.exec(name.replace('.@', '.')) ?? [];
  if (first === undefined || second === undefined) return null;
  const scopes = scopesOf(deployment);
  const [scopeWord, settingWord] =
    isChangeable(first) && !scopes.has(`@${first}`) ? [second, first] : [first, second];
  const scope = intendedWord(`@${scopeWord}`, [...scopes.keys()]);
  const setting = intendedSetting(settingWord);
  if (scope === null || setting === null) return null;
  const fits = scopes.get(scope)!.some((node) => isSettingOfNode(deployment, node, setting));
  return fits ? `${scope}.${setting}` : setting;
}

export function isShownSettingName(name: string, known: readonly string[] = []): boolean {
  return isShownValue(withoutScope(name), [...known, ...Object.keys(SETTINGS), ...directiveNames()]);
}

export function reportUnknownSetting(
  problems: Problems,
  at: Position,
  name: string,
  deployment: Deployment,
  known?: readonly string[],
): void {
  const [scope, setting] = [scopeOf(name), withoutScope(name)];
  const nearest = nearestScopedName(name, deployment);
  const hint = nearest === null ? settingSuggestion(name, known) : `did you mean ${nearest}?`;
  if (scope !== '' && isChangeable(setting)) {
    addError(problems, at, `unknown setting ${name}: ${scope} is no node or role`, {
      shown: scope,
      expected: `one of ${[...scopesOf(deployment).keys()].join(', ')}`,
      hint: hint || `name one of these, or write ${setting} for all nodes`,
    });
    return;
  }
  if (nodesInScope(name, deployment) !== null && Object.hasOwn(SETTINGS, setting)) {
    addError(problems, at, `${setting} is a setting of the whole deployment, not of ${scope}`, { hint });
    return;
  }
  const shown = isShownSettingName(name, known) ? name : OMITTED;
  addError(problems, at, `unknown setting ${shown}`, { found: name, expected: expectedSettings(), hint });
}

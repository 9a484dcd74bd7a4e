/** How bitnami/redis 19 to 23 differ from the newest modelled version, by their templates and default values. */

import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { addWarning, CHOICE_RULE } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { textOf } from '../compose/parser/yamlNodes.ts';
import type { BitnamiChart } from './helmChart.ts';

/** The first chart version with each default image. */
const IMAGE_TAGS = {
  '19.0.0': '7.2.4',
  '19.3.4': '7.2.5',
  '20.0.0': '7.4.0',
  '20.1.7': '7.4.1',
  '20.6.2': '7.4.2',
  '20.13.2': '7.4.3',
  '21.0.0': '8.0.0',
  '21.1.1': '8.0.1',
  '21.1.8': '8.0.2',
  '21.2.7': '8.0.3',
  '22.0.0': '8.2.0',
  '22.0.4': '8.2.1',
};

/** Differences that can change a result, and that the modelled scripts lack. */
const UNSIMULATED = [
  { since: '19.0.0', fixedIn: '19.1.0', text: 'a restarted container may forget the last master' },
  { since: '20.11.0', fixedIn: '20.12.2', text: 'Sentinels announce their pod IP, which a restart changes' },
  {
    since: '21.2.14',
    fixedIn: '22.0.6',
    text: 'a server that finds no Sentinel may not start as the master',
  },
];

const NEWEST = 999;

/** A number that orders versions. A range stands for its newest version, which Helm installs. NaN for any other text. */
function rankOf(version: string): number {
  const [, operator, ...parts] = /^([~^]?)[=v ]*(\d+)(?:\.(\d+|[x*]))?(?:\.(\d+|[x*]))?$/.exec(version) ?? [];
  const fixedParts = operator === '^' ? 1 : operator === '~' ? 2 : 3;
  const numbers = parts.map((part, index) =>
    index < fixedParts && /\d/.test(part ?? '') ? Number(part) : NEWEST,
  );
  return numbers.length === 0 ? Number.NaN : numbers.reduce((rank, part) => rank * (NEWEST + 1) + part);
}

/** The chart in the version that the files name. Reports what that version does, and the simulation does not. */
export function chartInVersion(newest: BitnamiChart, named: YamlNode, problems: Problems): BitnamiChart {
  const version = textOf(named);
  const isIn = (since: string, before: string) =>
    rankOf(version) >= rankOf(since) && rankOf(version) < rankOf(before);
  const report = (text: string) =>
    addNotChecked(problems, named.at, 'chart-version', `${text}; to check it, pipe in helm template`);
  if (version === newest.version) return newest;
  if (newest.product !== 'redis' || !isIn('19.0.0', newest.version)) {
    const message = `the chart version ${/^[\dvx.*^~<>=\s|-]+$/.test(version) ? version : OMITTED} differs from the modelled ${newest.version}`;
    // The templates of later versions are not public, and their default image has the tag `latest`.
    if (rankOf(version) > rankOf(newest.version)) {
      report(message);
      return { ...newest, imageTag: 'latest' };
    }
    if (/^[~^=v ]*(\d+)/.exec(version)?.[1] === newest.version.split('.')[0])
      addWarning(problems, named.at, message, { rule: CHOICE_RULE });
    else report(message);
    return newest;
  }
  for (const { since, fixedIn, text } of UNSIMULATED)
    if (isIn(since, fixedIn)) report(`in chart ${version}, ${text}. Upgrade to ${fixedIn} or later`);
  return {
    ...newest,
    version,
    imageTag: Object.entries(IMAGE_TAGS).findLast(([since]) => isIn(since, newest.version))![1],
    lacksBudget: isIn('19.0.0', '19.5.0'),
    hooksAskService: isIn('19.0.0', '21.2.13'),
    hookSkipsFailover: isIn('21.2.13', '23.0.4'),
    keepsScratchVolume: isIn('19.0.0', '20.13.0'),
  };
}

/** The facts in pasted config files: what `check` finds in them, and the settings that bear on a cause. */

import { isNumeric, leadsBack } from '../../../../models/network/address.ts';
import { FACTS, type FactKind } from '../../../domain/causes/facts.ts';
import type { ConfigDirective, ConfigExcerpt } from '../../../domain/liveState/liveState.ts';
import { checkExcerpts } from '../../../lint/excerpts.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import type { Fact, Facts, MemberEntry } from './fact.ts';
import { sentence } from './notes.ts';

interface ExcerptDirective extends ConfigDirective {
  readonly excerpt: ConfigExcerpt;
}

const lastWord = ({ words }: ExcerptDirective) => words.at(-1)!;

function settingsOf(excerpts: readonly ConfigExcerpt[], ...names: readonly string[]): ExcerptDirective[] {
  return excerpts.flatMap((excerpt) =>
    excerpt.directives.flatMap((each) => (names.includes(each.words[0]!) ? [{ ...each, excerpt }] : [])),
  );
}

function memberEntriesOf(sentinels: readonly ConfigExcerpt[]): MemberEntry[] {
  return settingsOf(sentinels, 'sentinel monitor').map(
    ({ words: [, name, host, port, quorum], excerpt, line }) => ({
      node: `the config at ${excerpt.file}:${excerpt.directives[0]!.line}`,
      name: name!,
      role: 'master',
      address: `${host}:${/^\d{1,5}$/.test(port!) ? port : OMITTED}`,
      quorum: Number(quorum),
      downAfterMs: settingsOf([excerpt], 'sentinel down-after-milliseconds')
        .filter(({ words }) => words[1] === name)
        .map((at) => Number(lastWord(at)) || undefined)
        .at(-1),
      source: { file: excerpt.file, line },
    }),
  );
}

export function configFacts(excerpts: readonly ConfigExcerpt[]): Facts {
  const sentinels = excerpts.filter(({ isSentinel }) => isSentinel);
  const servers = excerpts.filter(({ isSentinel }) => !isSentinel);
  const monitors = settingsOf(sentinels, 'sentinel monitor');
  const fact = (kind: FactKind, [at]: readonly ExcerptDirective[], holds = true): Fact[] => {
    if (!at || !holds) return [];
    const { file, isSentinel } = at.excerpt;
    const text = `shows that ${FACTS[kind].text}`;
    return [{ node: 'the config', isSentinel, kind, text, source: { file, line: at.line } }];
  };
  const lacks = (among: readonly ConfigExcerpt[], ...names: string[]) =>
    settingsOf(among, ...names).length === 0;
  return {
    facts: [
      ...checkExcerpts(excerpts).map(({ at: { file, line }, message, ...hit }) => ({
        ...hit,
        node: 'check',
        text: `finds: ${sentence(message)}`,
        source: { file, line },
      })),
      ...fact(
        'no-hostnames',
        monitors,
        monitors.every(({ words }) => isNumeric(words[2]!)) &&
          !settingsOf(sentinels, 'sentinel resolve-hostnames').map(lastWord).includes('yes'),
      ),
      ...fact(
        'monitors-loopback',
        monitors.filter(({ words }) => leadsBack(words[2]!)),
        settingsOf(servers, 'replicaof', 'slaveof').some(({ words }) => !leadsBack(words[1]!)),
      ),
      ...fact(
        'sentinel-is-open',
        settingsOf(sentinels, 'port'),
        lacks(sentinels, 'requirepass', 'user', 'aclfile'),
      ),
      ...fact(
        'no-tls',
        settingsOf(servers, 'port'),
        monitors.length > 0 && lacks(excerpts, 'tls-port', 'tls-replication'),
      ),
      ...fact(
        'closes-idle',
        settingsOf(servers, 'timeout').filter((at) => Number(lastWord(at)) > 0),
      ),
    ],
    answers: servers.length > 0 && sentinels.length > 0 ? [{ node: '', question: 'config' }] : [],
    configs: excerpts.map(({ isSentinel }) => (isSentinel ? 'sentinel' : 'server')),
    memberEntries: memberEntriesOf(sentinels),
    // The same file may be pasted twice, so only two files count.
    ids: settingsOf(sentinels, 'sentinel myid').map(({ excerpt: { file }, line, words }) => ({
      node: file,
      id: words[1]!,
      source: { file, line },
      isConfig: true,
    })),
  };
}

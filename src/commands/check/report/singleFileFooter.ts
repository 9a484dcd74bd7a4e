/** The footer of `check` for a single config file: what was not judged, and what was assumed. */
import type { SingleFileScope } from '../../../analysis/check/singleFile.ts';
import { labelledRow, nextRow } from '../../../cli/footer.ts';
import { formatVersion } from '../../../domain/deployment/serverVersion.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

/** The rules that prevent a failover most often. They stand for the others where space is short. */
const EXAMPLE_RULES = [
  'master-not-found',
  'quorum-unreachable',
  'missing-auth-pass',
  'no-replica',
  'passwords-differ',
];

export function singleFileFooter(
  { kind, server, notJudged }: SingleFileScope,
  listsAll: boolean,
  next: readonly string[],
): string[] {
  const listed = listsAll ? notJudged : notJudged.filter((id) => EXAMPLE_RULES.includes(id));
  const rest = listsAll ? '' : ` and ${notJudged.length - listed.length} more (see --verbose)`;
  const version = `${server.version.length === 0 ? 'the newest ' : ''}${formatVersion(server)}`;
  return [
    ...wrap(`Not judged, because one file does not settle them: ${listed.join(', ')}${rest}.`, PAGE_WIDTH),
    '',
    ...labelledRow('Assumes', [
      `the file of one ${kind === 'sentinel' ? 'Sentinel' : 'server'}`,
      `${version} (set it with --change server=redis:8.0)`,
    ]),
    ...nextRow(['sentinelsim check FOLDER (with the files of all nodes)', ...next]),
  ];
}

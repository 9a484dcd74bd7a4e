/** The programs that scripts can call. */

import { memoize } from '../../../../util/memoize.ts';
import { refuse } from '../common/shellErrors.ts';
import type { ScriptHost, Tool, ToolEntry } from '../scriptHost.ts';
import { awk } from './awkTool.ts';
import { FILE_TOOLS, find } from './fileTools.ts';
import { grep } from './grepTool.ts';
import { libraryTool } from './libraryTools.ts';
import { NETWORK_TOOLS } from './networkTools.ts';
import { PROCESS_TOOLS } from './processTools.ts';
import { sed } from './sedTool.ts';
import { SYSTEM_TOOLS } from './systemTools.ts';
import { tar } from './tarTool.ts';
import { expr, TEXT_TOOLS, yes } from './textTools.ts';
import { withOptions } from './toolCalls.ts';
import { xargs } from './xargsTool.ts';

const FROM_LIBRARY = 'column comm fold jq md5sum printenv rev rmdir seq sha1sum sha256sum tee touch';

/** Every image has these, and a script calls them for their result. */
const NOT_IMPLEMENTED = 'cksum dd expand getopt mkfifo nl sha512sum shuf split unexpand';

export const TOOLS: readonly ToolEntry[] = [
  ...FROM_LIBRARY.split(' ').map((name): ToolEntry => [name, withOptions(libraryTool)]),
  ...Object.entries({ ...TEXT_TOOLS, ...FILE_TOOLS, awk, grep, egrep: grep, fgrep: grep, sed, xargs }).map(
    ([name, tool]): ToolEntry => [name, withOptions(tool)],
  ),
  ['expr', expr],
  ['yes', yes],
  ['find', find],
  ...NOT_IMPLEMENTED.split(' ').map((name): ToolEntry => [name, () => refuse(name)]),
  [
    'chmod',
    (args, ...rest) =>
      withOptions(libraryTool)(
        args.map((word) => word.replace(/^-[rwx]+$/, 'a$&')),
        ...rest,
      ),
  ],
  ['tar', tar],
  ...SYSTEM_TOOLS,
  ...PROCESS_TOOLS,
  ...NETWORK_TOOLS,
];

const byName = memoize((entries: readonly ToolEntry[]) => new Map(entries.map((entry) => [entry[0], entry])));

export function toolOf({ tools, container }: ScriptHost, name: string): Tool | undefined {
  const [, tool, isAvailable] = (tools && byName(tools).get(name)) ?? byName(TOOLS).get(name) ?? [];
  return isAvailable?.(container) === false ? undefined : tool;
}

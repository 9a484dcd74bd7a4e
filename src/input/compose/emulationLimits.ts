/** Recognises the failures of a container's start that come from the emulation, not from the user's files. */

import { posix } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { addNotChecked, scriptItem } from '../../domain/deployment/coverage.ts';
import { shownOutput, withOutput } from '../../domain/shown/shownOutput.ts';
import { programText } from '../../domain/shown/shownPrograms.ts';
import {
  type Container,
  IMAGE_LIMIT,
  type SkippedCall,
  type StartedServer,
  type StartFailure,
  type StartResult,
  subjectOfCall,
} from '../../platforms/containers/container.ts';
import { readFile, unlessFileError } from '../../platforms/containers/containerFiles.ts';
import { BUILD_LIMIT_PATH } from '../../platforms/containers/shell/common/refusals.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { addLimit } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { installsPackages, mayHaveProgram, type ServiceImage, whyPathMayExist } from './imageContents.ts';
import { serviceArgs } from './serviceArgs.ts';

/** A real tool knows more options than the emulated one. `ENOENT:` and the like are the emulator's own errors. */
const MISSING_FEATURE =
  /(?:unrecognized|invalid|unknown|illegal) (?:option|predicate)|not (?:supported|implemented)|unsupported|\b(?:Type|Range|Reference)Error\b|\bE(?!ROFS|BUSY|NOENT)[A-Z]{4,8}: /;
/** A script that ends inside a quote or a block is broken for every shell. */
const UNPARSED =
  /(?:syntax|parse) error(?!.*(?:EOF|end of file))|\b(?:sed|awk|grep|jq): .*(?:unexpected|unknown|unterminated|invalid|expected)/i;

/** Tools that the emulation leaves out only if no build step installs them. */
const IS_TRACKED = /^(?:nc|nslookup|ping|dig|envsubst|ps|pgrep|ip|ifconfig)$/;

export function overrideHint(name: string): string {
  return `declare the server command with x-sentinelsim: { run: { ${name}: "redis-server ..." } }`;
}

function missingPathsIn(message: string): readonly string[] {
  return message
    .split('; ')
    .filter((line) => /no such file|ENOENT|can't open/i.test(line))
    .flatMap((line) => line.match(/[\w.-]*\/[\w./-]+/g) ?? []);
}

/** Why a script's exit may be due to the emulation, as a clause. Null if the real container exits too. */
export function limitBehindExit(
  source: ServiceImage,
  { files, call }: Container,
  { message, unknown }: Extract<StartFailure, { why: 'ended' }>,
): string | null {
  const named = [...message.matchAll(/([\w.+-]+): command not found/g)].map(([, name]) => name!);
  const program =
    unknown !== undefined && (mayHaveProgram(source, unknown) || installsPackages(source))
      ? unknown
      : named.find(
          (name) =>
            mayHaveProgram(source, name) && (source.image.vendor !== 'other' || !IS_TRACKED.test(name)),
        );
  if (program !== undefined)
    return `its start command calls ${programText(program)}, which the simulated shell does not have`;
  for (const path of missingPathsIn(message)) {
    const reason = whyPathMayExist(source, files, posix.resolve(call.folder, path));
    if (reason !== null) return reason;
  }
  if (message.includes(IMAGE_LIMIT)) return shownOutput(message);
  const isUnparsed = UNPARSED.test(message) && source.service.unset.length === 0;
  return MISSING_FEATURE.test(message) || isUnparsed
    ? withOutput('the simulated shell stops', message)
    : null;
}

/** Programs that the emulation does not run, and with which scripts fill in a config file. */
const CONFIG_TOOL =
  /(?:^|[;&|(`]|\b(?:then|do))[ \t]*(perl|python[\d.]*|ruby|node|php|confd|gomplate|dockerize|consul-template|j2)[ \t]|(?:\$\(|`)[ \t]*(curl|wget|openssl)[ \t]/gm;

/** A program of the start scripts that may change the server's configuration, but did not run. */
function findSkippedTools(source: ServiceImage, { files }: StartedServer): string[] {
  const scripts = [...files.read].flatMap((file) => {
    const opened = file.endsWith('.conf') ? null : readText(file);
    return opened !== null && 'text' in opened ? [opened.text.replace(/^\s*#.*/gm, '')] : [];
  });
  const text = [...serviceArgs(source.service), ...scripts].join('\n');
  const tools = [...text.matchAll(CONFIG_TOOL)].map(([, tool, fetcher]) => tool ?? fetcher!);
  return tools.filter((tool) => mayHaveProgram(source, tool));
}

/**
 * If a start script or a build step went on without a command, the configuration may differ
 * from the real one. Errors in it are then replaced by that limit.
 */
export function withSkippedTool(
  diagnostics: readonly Diagnostic[],
  source: ServiceImage & { readonly server: StartedServer },
  { skipped = [] }: StartResult,
  at: Position,
): readonly Diagnostic[] {
  const missing = skipped.filter(
    ({ program, isInstalled }) => program !== undefined && (isInstalled || mayHaveProgram(source, program)),
  );
  const tools = findSkippedTools(source, source.server).map((program) => ({ program }));
  const gaps: SkippedCall[] = [
    ...uniqBy([...tools, ...missing], ({ program }) => program).map((call) => ({
      ...call,
      reason: `its start command calls ${programText(call.program!)}, which the simulated shell does not have`,
    })),
    ...skipped.filter(({ option }) => option !== undefined),
    ...unlessFileError(
      () => [{ reason: `in its build, ${readFile(source.server.files, BUILD_LIMIT_PATH).text}` }],
      [],
    ),
  ];
  if (gaps.length === 0) return diagnostics;
  const { name } = source.service;
  const problems = diagnostics.filter(({ severity }) => severity !== 'error');
  if (problems.length < diagnostics.length)
    addLimit(problems, at, name, gaps[0]!.reason, { hint: overrideHint(name) });
  else
    for (const gap of gaps)
      addNotChecked(
        problems,
        at,
        scriptItem(subjectOfCall(gap) ?? `build of ${name}`),
        `the configuration of ${name} may differ from the real one: ${gap.reason}`,
      );
  return problems;
}

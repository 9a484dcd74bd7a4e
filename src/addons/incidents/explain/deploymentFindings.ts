/** The findings of `check` for a deployment that was named next to the evidence of an incident. */

import { resolve } from 'node:path';
import type { RuleFinding } from '../../../explain/replies/diagnosis/fact.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { withFileOverrides } from '../../../util/parsing/readFiles.ts';
import { lintDeployment } from '../../../verdict/check/findings.ts';
import { loadLintContext } from '../../../verdict/check/loadLintContext.ts';
import { type LogFile, rawLines } from '../logs/textLines.ts';

/** Null if the path is no deployment. */
export function deploymentFindings(path: string): RuleFinding[] | null {
  const context = unlessInputError(() => loadLintContext(path, {}));
  if (!context || context.draft.redis.length + context.draft.sentinels.length === 0) return null;
  return lintDeployment(context)
    .findings.filter(({ severity }) => severity !== 'note')
    .map(({ rule, cause, severity, message, fix, at }) => ({
      rule: rule.id,
      cause,
      isError: severity === 'error',
      message,
      fix,
      source: { file: at.file, line: at.line },
    }));
}

/** A longer text is a log. */
const MAX_POST_LINES = 5000;
/** Other files and variables belong to the reporter's machine. Their absence here would give false findings. */
const NEEDS_CONTEXT =
  /\b(?:env_file|include|extends|build|file|device|network_mode)["']? *:|\$|(?:- |source: |[[,] ?)["']?[./~]/;

/** The Compose files in code blocks. Empty lines before each keep the line numbers of the post. */
function composeBlocksOf(file: LogFile): string[] {
  const blocks: string[] = [];
  let [number, isInBlock] = [0, false];
  for (const line of rawLines(file)) {
    if (++number > MAX_POST_LINES) break;
    if (/^\s*(?:```|~~~)[\w -]*$/.test(line.trimEnd())) {
      isInBlock = !isInBlock;
      if (isInBlock) blocks.push('\n'.repeat(number));
    } else if (isInBlock) blocks[blocks.length - 1] += `${line}\n`;
  }
  return blocks.filter((text) => /^services:/m.test(text));
}

/** The findings in a Compose file that a post quotes. Of several, each may be a part or an abandoned attempt. */
export function quotedDeploymentFindings(files: readonly LogFile[]): RuleFinding[] | undefined {
  const [quoted, another] = files.flatMap((file) =>
    composeBlocksOf(file).map((text) => ({ post: file.path, text })),
  );
  if (quoted === undefined || another !== undefined || NEEDS_CONTEXT.test(quoted.text)) return undefined;
  const path = 'quoted-in-post/compose.yaml';
  const findings = withFileOverrides(new Map([[resolve(path), quoted.text]]), () => deploymentFindings(path));
  return findings?.map((each) => ({
    ...each,
    source: { ...each.source, file: quoted.post },
  }));
}

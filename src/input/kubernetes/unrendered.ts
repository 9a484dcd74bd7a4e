/** Refuses files that another program must turn into manifests first, and says which command to pipe in. */
import { dirname, join } from 'node:path';
import { positionAt } from '../../util/parsing/diagnostic.ts';
import { addError, fileStart, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import { isKustomization, type ManifestFile } from './manifestFiles.ts';

const BLOCK_START = /^( *)(?:- +)*(?:[^#\n]*: +)?[|>][-+\d]* *$/;
/** An action on its own line or in a value. `{{` in quotes is also the syntax of alerts and dashboards. */
const TEMPLATE_ACTION = /^[^#"']*\{[{%]|^ *(?:- )?(?:name|namespace|image|serviceName): *["'][^"']*\{\{/;
/** A variable for envsubst in a field that Kubernetes itself does not expand. */
const VARIABLE =
  /^ *(?:- )?(?:name|namespace|image|serviceName|replicas|port|targetPort|containerPort): *[^#\s]*\$\{?[A-Z_]/;
const HELM_ACTION = /\{\{-? *(?:[^{}]* \(?)?\$?\.(?:Values|Release|Chart)\./;

/** The offset of the first line with a template action outside block scalars, which may hold any text. */
function templateOffset(text: string): number | null {
  let [offset, blockIndent] = [0, -1];
  for (const line of text.split('\n')) {
    const indent = line.search(/\S/);
    if (blockIndent < 0 || (indent >= 0 && indent <= blockIndent)) {
      if (TEMPLATE_ACTION.test(line)) return offset + line.search(/\{[{%]/);
      if (VARIABLE.test(line)) return offset + line.indexOf('$');
      blockIndent = BLOCK_START.exec(line)?.[1]?.length ?? -1;
    }
    offset += line.length + 1;
  }
  return null;
}

function chartOf(file: string): string | undefined {
  return ['..', '../..', '../../..']
    .map((up) => join(file, up))
    .find((folder) => pathKind(join(folder, 'Chart.yaml')) === 'file');
}

const pipeHint = (command: string) => `run ${command} | sentinelsim check -`;

/** Adds an error for the first file that is a kustomization or a template. */
export function reportUnrendered(files: readonly ManifestFile[], problems: Problems): void {
  const kustomization = files.find(({ file }) => isKustomization(file));
  if (kustomization !== undefined) {
    addError(
      problems,
      fileStart(kustomization.file),
      'this is a kustomization, which sentinelsim does not build',
      {
        hint: pipeHint(`kubectl kustomize ${shellQuote(dirname(kustomization.file))}`),
        rule: UNSUPPORTED_RULE,
      },
    );
    return;
  }
  for (const { file, text, lineNumbers } of files) {
    if (lineNumbers !== undefined) continue;
    const chart = chartOf(file);
    const offset = templateOffset(text) ?? (chart === undefined ? null : HELM_ACTION.exec(text)?.index);
    if (offset == null) continue;
    if (text[offset] === '$') {
      const fields = text
        .split('\n')
        .map((line) => line.replace(/(?:^|\s)#.*/, ''))
        .filter((line) => VARIABLE.test(line) || /: *["']?\$\{\w+\}["']? *$/.test(line));
      const names = new Set(
        fields.flatMap((line) => line.match(/(?<=\$\{|[ :/-]\$)[A-Z_][A-Z\d_]*\b/g) ?? []),
      );
      const values = [...names].map((name) => `${name}=... `).join('');
      addError(
        problems,
        positionAt(file, text, offset),
        'this is a template with variables, which sentinelsim does not fill in',
        { hint: pipeHint(`${values}envsubst < ${shellQuote(file)}`), rule: UNSUPPORTED_RULE },
      );
      return;
    }
    const isHelm = chart !== undefined || HELM_ACTION.test(text);
    addError(
      problems,
      positionAt(file, text, offset),
      isHelm
        ? 'this is a Helm template, which needs its whole chart'
        : 'this is a template, which sentinelsim does not render',
      {
        hint: isHelm
          ? `run sentinelsim check ${chart === undefined ? 'CHART' : shellQuote(chart)}`
          : 'render it, and pipe the result into sentinelsim check -',
        rule: UNSUPPORTED_RULE,
      },
    );
    return;
  }
}

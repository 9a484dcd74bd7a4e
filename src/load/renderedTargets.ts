/** Targets whose files are templates. They are tried last, so that a path that loads without rendering keeps its meaning. */

import { SETUP_FILE_ITEM } from '../domain/deployment/coverage.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { readLineAt } from '../lint/sourceLine.ts';
import { InputError, readOrError } from '../util/parsing/diagnostic.ts';
import {
  addLimit,
  addNote,
  CHOICE_RULE,
  fileStart,
  type Problems,
  toInputError,
  UNSUPPORTED_RULE,
} from '../util/parsing/problems.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { isWithin } from '../util/paths.ts';
import { projectThatCopies, readAnsibleProject, reportUnreadProject } from './ansibleSource.ts';
import { chartsAt, lacksSentinels, readChart } from './chartSource.ts';
import { isLoadable, severalError } from './chooseDeployment.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { findDeployments } from './findDeployments.ts';
import type { FoundDeployment } from './foundDeployment.ts';
import { templateLimitAt } from './setupFiles.ts';
import { templateLimitFor } from './templateFiles.ts';

function asFound(chart: string): FoundDeployment {
  return { path: chart, overrides: [], summary: 'a Helm chart', parts: [], isPartial: false };
}

/** Null for a path of another kind. Of the charts below a folder, one without Sentinels is only named. */
export function readRendered(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
): SourcedDeployment | null {
  const charts = chartsAt(path);
  const leftOut = charts.filter((chart) => !isWithin(path, chart) && lacksSentinels(chart, options));
  const [chart, ...others] = charts.filter((each) => !leftOut.includes(each));
  const notes: Problems = [];
  for (const each of leftOut)
    addNote(notes, fileStart(each), 'this chart is left out, because its values start no Sentinel', {
      rule: CHOICE_RULE,
    });
  if (chart !== undefined && others.length > 0)
    throw new InputError([...severalError(path, [chart, ...others].map(asFound)).diagnostics, ...notes]);
  const ofChart = chart === undefined ? null : readChart(chart, path, options);
  const source = ofChart ?? readAnsibleProject(path, options, collectsAllErrors);
  source?.draft.problems.unshift(...notes);
  if (source !== null || leftOut.length === 0) return source;
  if (leftOut.length === 1) return readChart(leftOut[0]!, path, options);
  addLimit(notes, fileStart(path), 'this folder', 'none of its charts starts a Sentinel', {
    hint: 'pass one chart, and add the values file that turns Sentinel on with -f FILE',
  });
  throw toInputError(notes);
}

/** The errors of a deployment with Sentinels are an answer too. */
function needsRendering(path: string, plain: SourcedDeployment | InputError): boolean {
  const isRejected = plain instanceof InputError;
  if (!isRejected && isLoadable(plain)) return false;
  if (pathKind(path) !== 'folder') return isRejected;
  if (isRejected && plain.diagnostics[0]?.rule === UNSUPPORTED_RULE) return true;
  return findDeployments(path).deployments.every(({ isPartial }) => isPartial);
}

/** Config files without a Sentinel do not hide a chart or playbook. If that does not load, they still do. */
function aroundLoneFiles(
  path: string,
  plain: SourcedDeployment,
  options: LoadOptions,
  collectsAllErrors: boolean,
): SourcedDeployment {
  const { containers, compose, draft } = plain;
  const hasSentinelFile = (folder: string): boolean =>
    draft.sentinels.every(({ node }) => isWithin(node.at.file, folder));
  if (containers || compose !== undefined || pathKind(path) !== 'folder') return plain;
  // A scenario names the nodes of these files.
  if (options.isStored && !options.file?.length) return plain;
  if (
    draft.sentinels.length > 1 ||
    (draft.sentinels.length === 1 && !findDeployments(path).charts.some(hasSentinelFile))
  )
    return plain;
  const rendered = readOrError(() => readRendered(path, options, collectsAllErrors));
  if (!(rendered instanceof InputError)) return rendered ?? plain;
  const { at, message } = rendered.diagnostics[0]!;
  addNote(draft.problems, at, `only the config files were read: ${message}`, {
    notChecked: SETUP_FILE_ITEM,
    code: 'unknown-roles',
  });
  return plain;
}

/** YAML takes a template's `{{ name }}` for a mapping, and the errors that follow are not the user's. */
function asTemplateLimit(error: InputError): InputError {
  const inTemplate = error.diagnostics.find(
    ({ at, severity, rule }) =>
      severity === 'error' && rule !== UNSUPPORTED_RULE && /(?:^|[:-] +)\{[{%]/.test(readLineAt(at)),
  );
  const limit =
    inTemplate === undefined ? templateLimitFor(error.diagnostics[0]!) : templateLimitAt(inTemplate.at);
  return limit === null ? error : new InputError([limit]);
}

/** `plain` is what the other readers make of the path. */
export function plainOrRendered(
  path: string,
  plain: SourcedDeployment | InputError,
  options: LoadOptions,
  collectsAllErrors: boolean,
): SourcedDeployment {
  const rendered = needsRendering(path, plain) ? readRendered(path, options, collectsAllErrors) : null;
  if (rendered !== null) return rendered;
  if (plain instanceof InputError) throw asTemplateLimit(plain);
  const project = projectThatCopies(plain, path, options);
  if (project === null) return aroundLoneFiles(path, plain, options, collectsAllErrors);
  // Without a Sentinel, the files are a deployment only for a scenario that names their nodes.
  const isDeployment = isLoadable(plain) && (plain.draft.sentinels.length > 0 || options.isStored);
  if (options.file?.length || !isDeployment)
    return readAnsibleProject(path, options, collectsAllErrors) ?? plain;
  reportUnreadProject(project, plain.draft.problems);
  return plain;
}

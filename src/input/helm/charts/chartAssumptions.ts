/** What a rendering assumes about the release and its cluster, and where the chart depends on that. */

import type { ChartRelease } from '../../../domain/deployment/chartRelease.ts';
import { addNotChecked } from '../../../domain/deployment/coverage.ts';
import type { DeploymentDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { secretsOf } from '../../../domain/secrets/secretFields.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { addNote, CHOICE_RULE, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { KIND_COVERAGE } from '../../kubernetes/otherObjects.ts';
import {
  linesMatching,
  type Template,
  type TemplateLine,
  templatesOf,
  templatesUsedBy,
} from './chartTemplates.ts';
import { CLUSTER_APIS, isOfKubernetes } from './clusterApis.ts';
import { renderChart, renderingOf, renderVariant } from './renderChart.ts';

const QUOTED_API = /(?<=")[a-z][a-z\d.-]*\/v\d\w*(?:\/[A-Z]\w*)?(?=")/g;
const ASKS_FOR_API = /APIVersions|apiVersions\.has/;
/** Helm 3.16 says 1.31, and later ones more. All agree in a comparison with an older version. */
const ASKS_FOR_RECENT_VERSION = /\b1\.(?:3[1-9]|[4-9]\d)\b.*kubeVersion|kubeVersion.*\b(?:3[1-9]|[4-9]\d)\b/i;
/** Unlike our default, it does not contain the chart's name, so the usual `fullname` differs from both. */
export const OTHER_RELEASE = 'other';
export const DRAWN_PASSWORD = 'generated-password';
export const LOOKUP = /\blookup +["`$.(]/;

export const mayMatter = (kind: string): boolean => KIND_COVERAGE.get(kind)?.class !== 'irrelevant';

export const kindsIn = (text: string): string[] => text.match(/(?<=^kind: *["']?)\w+/gm) ?? [];

function thatMayMatter<File extends { readonly text: string }>(files: readonly File[]): File[] {
  return files.filter(({ text }) => kindsIn(text).some(mayMatter));
}

function apisIn(templates: readonly Template[]): (TemplateLine & { readonly api: string })[] {
  return linesMatching(templates, ASKS_FOR_API).flatMap((line) =>
    (line.text.match(QUOTED_API) ?? []).map((api) => ({ ...line, api })),
  );
}

/** Those that the chart asks for, and that a cluster may or may not have. OpenShift is assumed only if it is given. */
export function unknownApisOf(release: ChartRelease): ReturnType<typeof apisIn> {
  if (release.apiVersions !== undefined) return [];
  return apisIn(templatesOf(release)).filter(
    ({ api }) => !isOfKubernetes(api) && !api.includes('openshift.io'),
  );
}

function reportUnknownApis(release: ChartRelease, problems: Problems): void {
  const unknown = unknownApisOf(release);
  if (unknown.length === 0) return;
  const apiVersions = unknown.map(({ api }) => api);
  const own = thatMayMatter(renderChart(release, []));
  const other = thatMayMatter(unlessInputError(() => renderVariant(release, { apiVersions })) ?? []);
  const differing = [...other, ...own].filter(({ text }) =>
    [own, other].some((all) => all.every((each) => each.text.trim() !== text.trim())),
  );
  if (differing.length === 0) return;
  const { api, at } = unknown.find((each) => each.at.file === differing[0]!.file) ?? unknown[0]!;
  const message = `the chart renders differently in a cluster with APIs such as ${api}. List yours with --set api-versions=A,B, or =none`;
  addNotChecked(problems, at, 'api-versions', message);
}

/** Helm claims the beta APIs that Kubernetes has removed, and no option takes them away. */
function reportRemovedApis(release: ChartRelease, used: readonly Template[], problems: Problems): void {
  const rendered = templatesUsedBy(thatMayMatter(renderChart(release, [])), used);
  const withElse = used.filter(({ text }) => /\{\{-?\s*else\b/.test(text));
  for (const { api, text, at } of apisIn(used)) {
    const isClaimed = isOfKubernetes(api) && !CLUSTER_APIS.includes(api) && api.split('/').length === 2;
    const isAsked = new RegExp(`(?:Has|"version") +"${api}"`).test(text) && !/\belse if\b/.test(text);
    // An object that is left out despite the API is also left out without it, unless it is in an `else`.
    const mayDecide = /\bnot\b/.test(text) || [...rendered, ...withElse].some(({ file }) => file === at.file);
    const message = `helm may find the API ${api}, which a current cluster lacks`;
    if (isClaimed && isAsked && mayDecide) addNotChecked(problems, at, 'api-versions', message);
  }
}

/** A Secret has its values in base64. */
function decodedWordsOf(text: string): string {
  return (text.match(/[A-Za-z\d+/]{8,}/g) ?? [])
    .map((word) => Buffer.from(word, 'base64').toString())
    .join(' ');
}

/** Each upgrade draws anew, unless `lookup` finds the former value. */
function reportDrawnPassword(release: ChartRelease, draft: DeploymentDraft, problems: Problems): void {
  const passwords = secretsOf([...draft.redis, ...draft.sentinels].map(({ node }) => node.config));
  const drawn = renderingOf(release).standIns.filter((value) =>
    passwords.some((each) => each.includes(value)),
  );
  if (drawn.length === 0) return;
  const holdsPassword = (text: string): boolean =>
    drawn.some((value) => `${text} ${decodedWordsOf(text)}`.includes(value));
  const manifests = renderChart(release, []);
  const { file, text } = manifests.find((each) => holdsPassword(each.text)) ?? manifests[0]!;
  // No upgrade runs this hook.
  if (/helm\.sh\/hook["']?: *["']?pre-install["']? *$/m.test(text)) return;
  const used = templatesUsedBy([{ file }], templatesOf(release));
  const isKept = /helm\.sh\/resource-policy["']?: *["']?keep/.test(text);
  const upgraded = isKept ? unlessInputError(() => renderVariant(release, { isUpgrade: true })) : null;
  if (upgraded?.every((each) => each.file !== file)) return;
  const at = linesMatching(used, /\b(?:rand[A-Z]|uuidv4)/)[0]?.at ?? fileStart(file);
  if (linesMatching(used, LOOKUP).length > 0) {
    const note = 'the password is drawn anew at each upgrade in which lookup finds nothing, as with Argo CD';
    addNote(problems, at, note, { rule: CHOICE_RULE });
    return;
  }
  const message =
    'each upgrade may draw a new password, which the running nodes lack. Set it in a values file, or keep it with lookup';
  addNotChecked(problems, at, DRAWN_PASSWORD, message);
}

export function reportAssumptions(release: ChartRelease, draft: DeploymentDraft, problems: Problems): void {
  const templates = templatesOf(release);
  // An object counts even if a condition leaves it out.
  const used = templatesUsedBy(thatMayMatter(templates), templates);
  reportUnknownApis(release, problems);
  reportRemovedApis(release, used, problems);
  const [comparison] = linesMatching(used, ASKS_FOR_RECENT_VERSION);
  if (comparison !== undefined && release.kubeVersion === undefined) {
    const message = 'the chart depends on the version of Kubernetes. Give yours with --set kube-version=1.34';
    addNotChecked(problems, comparison.at, 'kube-version', message);
  }
  reportDrawnPassword(release, draft, problems);
}

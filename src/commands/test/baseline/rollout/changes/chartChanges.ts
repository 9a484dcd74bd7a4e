/** Judges the changes of Helm values, and of the files that say how a chart or manifests are installed. */

import { basename } from 'node:path';
import { whyNotChecked } from '../../../../../domain/deployment/coverage.ts';
import type { DeploymentDraft } from '../../../../../domain/deployment/deploymentDraft.ts';
import { TOP_LEVEL_KEYS } from '../../../../../input/helm/helmChart.ts';
import { SELECTED_LABEL, VALUE_COVERAGE } from '../../../../../input/helm/valueCoverage.ts';
import { field, isTrueAt, type ManifestField, textAt } from '../../../../../input/kubernetes/fields.ts';
import { isForController } from '../../../../../input/kubernetes/riskyValues.ts';
import { readText } from '../../../../../util/parsing/readFiles.ts';
import { readGoYaml, toPlain, type YamlNode } from '../../../../../util/parsing/yamlTree.ts';
import { changeOf, REASONS, type RolloutComparison, type UncheckedChange } from './comparison.ts';
import { isSameQuantity, narrowsPlacement, whyReliedOn } from './manifestChanges.ts';
import { type TreeEdit, treeEditsOf } from './treeEdits.ts';

/** The chart puts these in `volumeClaimTemplates`. */
const CLAIM_VALUE =
  /^(?:(replica|sentinel)\.persistence\.(?:size|storageClass|accessModes|annotations|selector|dataSource|existingClaim)|global\.(?:defaultS|s)torageClass)\b/;

/** These matter to a running cluster, whatever their class in a new one. */
const RULES: readonly (readonly [RegExp, string])[] = [
  [/^(?:replica\.podManagementPolicy|(?:replica|sentinel)\.persistence\.enabled)$/, REASONS.immutable],
  [SELECTED_LABEL, REASONS.immutable],
  [/^replica\.revisionHistoryLimit$/, REASONS.history],
  [/^namespaceOverride$/, REASONS.installation],
  [/^(?:replica|sentinel)\.persistence\.(?:path|subPath)/, 'the present files stay in the former folder'],
  [/^(?:replica|sentinel)\..*\.runAsUser$/, REASONS.owner],
  [/^(?:replica|sentinel)\..*\.runAsGroup$/, REASONS.group],
  [/^volumePermissions\.containerSecurityContext\./, REASONS.job],
  [/^sentinel\.persistence\.labels\.app\.kubernetes\.io\/(?:name|instance)$/, REASONS.immutable],
  [/^(?:replica|sentinel)\.extraVolumes\b/, REASONS.contents],
  [/^(?:kubeVersion|apiVersions|podSecurityPolicy\.|sentinel\.service\..*extraPorts)/, REASONS.unknown],
  [/^auth\.existingSecret/, REASONS.secret],
  [/^(?:tls\.|clusterDomain|sentinel\.service\.clusterIP)/, REASONS.unknown],
  [/^global\.compatibility\./, REASONS.owner],
];
/** Patterns of `path=value`. Other values of these paths are harmless. */
const RISKY_VALUES: readonly (readonly [RegExp, string])[] = [
  [/^replica\.priorityClassName=(?!system-(?:cluster|node)-critical$)./, REASONS.refused],
  [
    /^(?:replica|sentinel)\.\w+SecurityContext\.(?:sysctls\.name=.|privileged=true|\w+Profile\.type=Localhost)/,
    REASONS.refused,
  ],
  [
    /^\w+\.resourcesPreset=(?!(?:none|nano|micro|small|medium|(?:2?x)?large)$)./,
    'the chart has no such preset',
  ],
  [/^networkPolicy\.enabled=false$/, 'another policy of the namespace may then cut the pods off'],
  [/^volumePermissions\.enabled=false$/, 'a server may be unable to write to a new volume'],
  [
    /^sentinel\.enableServiceLinks=true$/,
    "the variables of a Service may override those of the chart's scripts",
  ],
  [
    /^(?:common|secret|sentinel\.[\w.]*)[aA]nnotations\..*\/hook=./,
    'a hook is deleted and created apart from its release',
  ],
];
/** A pod is not ready while its exporter fails. */
const EXPORTER_START =
  /^metrics\.(?:extra(?:Args|Volumes|VolumeMounts)|custom\w+Probe|containerPorts|containerSecurityContext)\b/;
const METADATA =
  /^(?:commonLabels|(?:replica|metrics)\.podLabels|((?:common|secret|(?:replica|metrics)\.pod)Annotations|sentinel\.(?:service\.(?:headless\.)?)?annotations))\.(.+)/;
const STATELESS_VALUE = /^(?:extraDeploy|networkPolicy\.|\w+\.extraEnvVars$)/;
const DEFAULT_VALUE =
  /=false$|revisionHistoryLimit=10$|podManagementPolicy=OrderedReady$|persistence\.path=\/data$/;
const OUTSIDE_POD_TEMPLATE =
  /^(?:master|primary|extraDeploy|networkPolicy|rbac|pdb|metrics\.(?:\w+Monitor|prometheusRule|service)|sentinel\.service|replica\.(?:pdb|replicaCount|updateStrategy|minReadySeconds))\b/;

function valueEditsOf(old: DeploymentDraft | undefined, next: DeploymentDraft | undefined): TreeEdit[] {
  if (!old?.chartValues || !next?.chartValues) return [];
  return treeEditsOf(old.chartValues, next.chartValues).filter(
    (edit) =>
      !isSameQuantity(edit) &&
      [edit.before, edit.after].some(
        (value) => value !== undefined && !DEFAULT_VALUE.test(`${edit.path}=${value}`),
      ),
  );
}

/** The simulated pods lack much of the chart's template, such as its annotations and its exporter. */
export const changesChartPods = (
  old: DeploymentDraft | undefined,
  next: DeploymentDraft | undefined,
): boolean =>
  valueEditsOf(old, next).some(
    ({ keys, path }) => TOP_LEVEL_KEYS.includes(keys[0]!) && !OUTSIDE_POD_TEMPLATE.test(path),
  );

const asInRedisChart = (path: string): string =>
  path
    .replace(/primary/g, 'master')
    .replace(/Primary/g, 'Master')
    .replace(/valkey/g, 'redis');

function whyPodsDiffer(path: string, { before, after }: TreeEdit, values: ManifestField): string | null {
  const risky = RISKY_VALUES.find(([pattern]) => pattern.test(`${path}=${after ?? ''}`));
  if (risky) return risky[1];
  if (EXPORTER_START.test(path) && isTrueAt(values, 'metrics', 'enabled')) return REASONS.unready;
  const retention = field(values, 'sentinel', 'persistentVolumeClaimRetentionPolicy');
  if (
    path.endsWith('RetentionPolicy.enabled') &&
    isTrueAt(retention, 'enabled') &&
    textAt(retention, 'whenDeleted') === 'Delete'
  )
    return REASONS.claims;
  const account = field(values, 'serviceAccount');
  if (
    /^serviceAccount\.(?:create|name)$/.test(path) &&
    !isTrueAt(account, 'create') &&
    textAt(account, 'name')
  )
    return REASONS.refused;
  if (/^sysctl\.(?:enabled|command)$/.test(path) && isTrueAt(values, 'sysctl', 'enabled')) return REASONS.job;
  const [, isAnnotation, key] = METADATA.exec(path) ?? [];
  const section = isAnnotation ? 'annotations' : 'labels';
  return key && [before, after].some((value) => value !== undefined && isForController(key, value, section))
    ? 'it may make a controller change the pods or their traffic'
    : null;
}

/** Values that are harmless alone, but that others depend on. */
function whyCombined(
  path: string,
  { after }: TreeEdit,
  { next, uncheckedItems }: RolloutComparison,
): string | null {
  const values = next.draft.chartValues;
  const has = (pattern: RegExp): boolean =>
    [...uncheckedItems].some((item) => pattern.test(asInRedisChart(item)));
  const isOtherImage =
    /(?:^|\.)image(?:\.registry|Registry|\.repository)$/.test(path) &&
    !/^(?:docker\.io|bitnami\/.*|)$/.test(after ?? '');
  if (
    (isOtherImage || path === 'global.security.allowInsecureImages') &&
    !isTrueAt(values, 'global', 'security', 'allowInsecureImages')
  )
    return 'some versions of the chart refuse other images without global.security.allowInsecureImages';
  if (
    (/^(?:auth\.password|global\.redis\.)/.test(path) && !isTrueAt(values, 'secretChecksumAnnotations')) ||
    (/onfiguration$/.test(path) && !isTrueAt(values, 'configmapChecksumAnnotations'))
  )
    return 'the pods keep the former value without the annotation of its checksum';
  if (path.startsWith('sentinel.service.') && has(/^sentinel\.service\.type$/)) return REASONS.route;
  const isNeeded =
    (/^(?:rbac|serviceAccount|kubectl|replica\.automount)/.test(path) &&
      has(/masterService|createMaster|sidecars/)) ||
    (path === 'auth.usePasswordFiles' && has(/usePasswordFileFromSecret/));
  return isNeeded ? REASONS.unknown : null;
}

function whyValue(edit: TreeEdit, comparison: RolloutComparison): string | null {
  const { old, next, uncheckedItems } = comparison;
  const path = asInRedisChart(edit.path);
  if (!TOP_LEVEL_KEYS.includes(path.split('.')[0]!)) return null;
  const claim = CLAIM_VALUE.exec(path);
  if (claim)
    return isTrueAt(old.draft.chartValues, claim[1] ?? 'replica', 'persistence', 'enabled')
      ? REASONS.immutable
      : null;
  const rule = RULES.find(([pattern]) => pattern.test(path));
  if (rule) return rule[1];
  const ofPods = whyPodsDiffer(path, edit, next.draft.chartValues) ?? whyCombined(path, edit, comparison);
  if (ofPods) return ofPods;
  const reliedOn = whyReliedOn(edit, old.draft.chartValues);
  if (reliedOn && /^(?:sentinel|global|image|replica\.\w+SecurityContext)\./.test(path)) return reliedOn;
  if (path.startsWith('replica.') && narrowsPlacement(edit)) return REASONS.placement;
  const leadsThere = (key: string): boolean => `${path}.`.startsWith(`${key}.`);
  const [key = path] = [...VALUE_COVERAGE.keys()].filter(leadsThere).sort((a, b) => b.length - a.length);
  const why = whyNotChecked(VALUE_COVERAGE, key);
  // A switch that is not checked stands for the values beside it.
  const isUnchecked = [...uncheckedItems].some((item) =>
    leadsThere(asInRedisChart(item).replace(/\.(?:enabled|allowExternal)$/, '')),
  );
  if (isUnchecked) return why ?? REASONS.unknown;
  return STATELESS_VALUE.test(key) ? null : why;
}

export const valueChanges = (comparison: RolloutComparison): UncheckedChange[] =>
  valueEditsOf(comparison.old.draft, comparison.next.draft).flatMap((edit) =>
    changeOf(edit.path, whyValue(edit, comparison), edit.at),
  );

const INSTALLER =
  /^(?:HelmRelease|HelmChart|Application|Kustomization|(?:Chart|helmfile|kustomization)\.ya?ml)$/;
/** These are compared by what they lead to, or only describe or schedule the installation. */
const KNOWN_INSTALLER_KEY =
  /(?:^|\.)(?:value\w*|parameters|set|resources|metadata\.labels|\w*[aA]nnotations|interval|timeout|remediation|syncPolicy)(?:\.|$)|^(?:apiVersion|version|appVersion|description|maintainers|keywords|repositories)\b/;

function yamlTextOf(file: string): string {
  const opened = readText(file);
  return /\.ya?ml$/.test(file) && 'text' in opened ? opened.text : '';
}

function installersIn(file: string): YamlNode[] {
  return readGoYaml(yamlTextOf(file), file, []).filter((root) =>
    INSTALLER.test(textAt(root, 'kind') ?? basename(file)),
  );
}

const mentionsRedis = (node: YamlNode): boolean => /redis|valkey/i.test(JSON.stringify(toPlain(node)));

/** `files` pairs each file of the target with that of the baseline. */
export function installerChanges(files: readonly (readonly [string, string])[]): UncheckedChange[] {
  return files.flatMap((pair) => {
    if (yamlTextOf(pair[0]) === yamlTextOf(pair[1])) return [];
    const [nexts = [], olds = []] = pair.map((file) =>
      installersIn(file).filter((root) => basename(file).startsWith('kustomization') || mentionsRedis(root)),
    );
    return olds
      .flatMap((root, index) => treeEditsOf(root, nexts[index]))
      .flatMap(({ path, items: [item], before, after, at }) => {
        const isOtherChart =
          /^(?:dependencies|releases)\./.test(path) && item !== undefined && !mentionsRedis(item);
        const isMinorUpdate =
          /(?:version|targetRevision)$/.test(path) && before?.split('.')[0] === after?.split('.')[0];
        if (isOtherChart || isMinorUpdate || KNOWN_INSTALLER_KEY.test(path)) return [];
        const isName = /(?:[nN]amespace|releaseName|(?:metadata|releases)\.name)$/.test(path);
        return changeOf(
          path,
          isName ? 'that may install a second cluster, with empty volumes' : REASONS.unknown,
          at,
        );
      });
  });
}

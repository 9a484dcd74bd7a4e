/** Classifies the values of a Bitnami chart, and reports those that differ from their default and are not simulated. */

import { addNotChecked, coverageTable, whyNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, entriesOf, itemsOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownKey } from '../../util/text/shownWords.ts';
import { isNull, textOf } from '../compose/parser/yamlNodes.ts';
import { scalarsBelow } from '../kubernetes/fields.ts';
import { LIKE_ZONE_LABEL } from '../kubernetes/spreadTerms.ts';
import { type ChartValues, isOn, isSet, valueAt } from './chartValues.ts';
import { isNeededDefault, keyIn, TOP_LEVEL_KEYS } from './helmChart.ts';

const under = (parents: string, keys: string): string =>
  parents.replace(/\S+/g, (parent) => keys.replace(/\S+/g, `${parent}.$&`));
const ofBoth = (keys: string): string => under('replica sentinel', keys);

/** Paths are spelt as in bitnami/redis. The longest one that leads to a value decides. */
export const VALUE_COVERAGE = coverageTable({
  simulated: {
    'it names the pods or their images':
      'nameOverride fullnameOverride namespaceOverride clusterDomain useHostnames image sentinel.image global.imageRegistry',
    'it configures the servers, the Sentinels or their scripts': `architecture commonConfiguration global.redis master.containerPorts
      ${under('auth', 'enabled sentinel password existingSecret')} ${ofBoth('configuration containerPorts')}
      ${under('replica', 'disableCommands extraFlags')}
      ${under('sentinel', 'enabled masterSet quorum downAfterMilliseconds failoverTimeout parallelSyncs getMasterTimeout redisShutdownWaitFailover')}`,
    'it is passed on to the StatefulSet or its disruption budget': `pdb sentinel.terminationGracePeriodSeconds
      ${ofBoth('startupProbe livenessProbe readinessProbe resources resourcesPreset')}
      ${ofBoth(under('persistence', 'enabled size sizeLimit medium'))}
      ${under('replica', 'replicaCount podManagementPolicy updateStrategy minReadySeconds pdb tolerations nodeSelector')}
      ${under('replica', 'affinity podAffinityPreset podAntiAffinityPreset nodeAffinityPreset topologySpreadConstraints')}`,
  },
  irrelevant: {
    'the chart does not use it with Sentinel': `master sentinel.replicaCount ${under('replica', 'image kind service serviceAccount terminationGracePeriodSeconds extraPodSpec')}`,
    'it only labels objects, or concerns their installation': `global kubeVersion apiVersions commonLabels commonAnnotations
      configmapChecksumAnnotations secretChecksumAnnotations secretAnnotations serviceBindings ${ofBoth('annotations')}
      ${under('replica', 'podLabels podAnnotations revisionHistoryLimit priorityClassName')}`,
    'the servers do not use the Kubernetes API': `rbac serviceAccount podSecurityPolicy replica.automountServiceAccountToken ${ofBoth('enableServiceLinks')}`,
    'it concerns a container that only observes or prepares the servers':
      'metrics volumePermissions sysctl kubectl',
    'the password is the same however it is delivered': under(
      'auth',
      'existingSecretPasswordKey usePasswordFiles',
    ),
    'the servers need no privileges': `replica.podSecurityContext ${ofBoth('containerSecurityContext')}`,
    'the cluster is assumed to provide the volumes': ofBoth(`extraVolumes persistentVolumeClaimRetentionPolicy
      ${under('persistence', 'storageClass annotations labels path subPath')}`),
    "the chart's policy always admits its own pods and DNS, and other rules only add to it": 'networkPolicy',
    'the chart sets TLS alike on all nodes, and certificates are assumed valid': 'tls',
    'the Service still leads to the ready pods': 'sentinel.service',
    'it has an effect only with a switch that is reported': `diagnosticMode useExternalDNS auth.acl replica.autoscaling
      sentinel.externalAccess sentinel.masterService ${ofBoth('externalMaster')}`,
  },
  'not-checked': {
    'the parent chart may not install this one': 'enabled',
    'ACL users and permissions are not simulated': 'auth.acl.enabled auth.acl.sentinel',
    'the simulated nodes announce their hostnames within the cluster':
      'sentinel.externalAccess.enabled useExternalDNS.enabled sentinel.service.type',
    'the Service that follows the master is not simulated; clients ask the Sentinels':
      'sentinel.masterService.enabled sentinel.service.createMaster',
    'autoscaling may remove or restart pods': under('replica.autoscaling', 'enabled hpa.enabled vpa.enabled'),
    'only applications with the client label can connect': 'networkPolicy.allowExternal',
    'the containers may not start, or not be able to write to their volumes': `replica.podSecurityContext.enabled ${ofBoth('containerSecurityContext.runAsUser')}`,
    'all pods would share one volume': 'replica.persistence.existingClaim',
    'only the output of helm template shows its effect': `extraDeploy existingConfigmap diagnosticMode.enabled
      sentinel.service.ports sentinel.automateClusterRecovery sentinel.extraPodSpec
      ${under('replica', 'initContainers sidecars hostAliases dnsPolicy dnsConfig updateStrategy.rollingUpdate.maxUnavailable')}
      ${ofBoth('externalMaster.enabled command args preExecCmds extraEnvVars extraEnvVarsCM extraEnvVarsSecret extraVolumeMounts')}
      ${ofBoth('lifecycleHooks customStartupProbe customLivenessProbe customReadinessProbe')}`,
  },
});

const HARMLESS_KIND =
  /^(?:(?:Service|Pod)Monitor|PrometheusRule|ConfigMap|(?:External|Sealed)?Secret|Certificate)$/;

export const SELECTED_LABEL =
  /^(?:commonLabels|replica\.podLabels)\.app\.kubernetes\.io\/(?:name|instance|component)$/;

const TLS_SETTING = /(?:^[ \t]*|--)(?:tls-|port\b)/im;

interface ChangedValue {
  readonly path: string;
  readonly value: YamlNode;
  readonly byDefault: YamlNode | undefined;
}

function changedValues(value: YamlNode, byDefault: YamlNode | undefined, path = ''): ChangedValue[] {
  if (value.kind === 'mapping' && (byDefault?.kind ?? 'mapping') === 'mapping')
    return entriesOf(value).flatMap(([key, entry]) =>
      changedValues(entry.value, child(byDefault, key), path === '' ? key : `${path}.${key}`),
    );
  const [given, usual] = [value, byDefault].map((node) => isSet(node) && JSON.stringify(toPlain(node!)));
  return given === usual ? [] : [{ path, value, byDefault }];
}

/** The pods are simulated without TLS, which is the same only if the chart's own TLS settings are complete and stay. */
function whyTlsMayFail(values: ChartValues): string | null {
  const has = (key: string) => isOn(values, `tls.${key}`);
  if (!has('existingSecret') && !has('certificatesSecret'))
    return has('autoGenerated') ? null : 'Helm refuses it without tls.existingSecret or tls.autoGenerated';
  const missing = ['certFilename', 'certKeyFilename', 'certCAFilename'].find((key) => !has(key));
  return missing === undefined ? null : `the nodes may not start without tls.${missing}`;
}

/** The server mounts the volume `empty-dir`, which the chart defines only for the Sentinel or the exporter. */
function lacksScratchVolume(values: ChartValues): boolean {
  const isReadOnly = (container: string) =>
    ['enabled', 'readOnlyRootFilesystem'].every((key) =>
      isOn(values, `${container}.containerSecurityContext.${key}`),
    );
  return (
    !values.chart.keepsScratchVolume &&
    isReadOnly('replica') &&
    !isReadOnly('sentinel') &&
    !isOn(values, 'metrics.enabled')
  );
}

const mentionsZones = (node: YamlNode | undefined): boolean =>
  scalarsBelow(node).some(({ text }) => LIKE_ZONE_LABEL.test(text));

function isUnusedZoneRule(values: ChartValues, path: string, value: YamlNode): boolean {
  if (!/^(?:master|primary)\.(?:affinity|topologySpreadConstraints)/.test(path) || !mentionsZones(value))
    return false;
  return !['affinity', 'topologySpreadConstraints'].some((key) =>
    mentionsZones(valueAt(values, `replica.${key}`)),
  );
}

/** The reason that the table cannot give, because it depends on the value. Null if the value is harmless. */
function whyByValue(
  values: ChartValues,
  { path, value, byDefault }: ChangedValue,
): string | null | undefined {
  const text = textOf(value);
  if (isNull(value) && byDefault && isNeededDefault(path.split('.').at(-1)!, byDefault))
    return 'this deletes a default that the chart needs, so the installation may fail; the default is simulated';
  const isSwitch = byDefault?.kind === 'scalar' && typeof byDefault.value === 'boolean';
  const hasOtherType = isSwitch
    ? typeof toPlain(value) !== 'boolean'
    : path === 'auth.password'
      ? typeof toPlain(value) !== 'string'
      : byDefault && byDefault.kind !== value.kind;
  if (hasOtherType && !isNull(value)) return 'the chart expects another type, so Helm may refuse it';
  if (/^replica\.(?:affinity|nodeSelector|tolerations|topologySpreadConstraints)$/.test(path) && text !== '')
    return 'Helm templates are not rendered';
  if (isUnusedZoneRule(values, path, value))
    return 'with Sentinel, only the rules under replica place the pods in zones';
  if (SELECTED_LABEL.test(path))
    return "the chart's Services select pods by this label, so they may find none";
  if (
    path.endsWith('.whenScaled') &&
    text === 'Delete' &&
    isOn(values, path.replace('whenScaled', 'enabled'))
  )
    return 'scaling to zero would delete the claims, with their data';
  if (/^sentinel\.containerSecurityContext\.(?:enabled|readOnly)/.test(path) && lacksScratchVolume(values))
    return 'the chart then omits a volume that the server mounts, so no pod starts';
  if (path === 'serviceBindings.enabled' && values.chart.product === 'valkey')
    return 'Helm cannot render this chart with it';
  if (path === 'tls.enabled') return whyTlsMayFail(values);
  if (path === 'tls.dhParamsFilename' && isOn(values, 'tls.enabled') && isOn(values, 'tls.autoGenerated'))
    return 'the generated Secret lacks this file';
  const settings = [value, ...itemsOf(value)].map(textOf).join('\n');
  if (
    (path.endsWith('onfiguration') && value.kind === 'list') ||
    (/^(?!master|primary).*(?:onfiguration|extraFlags)$/.test(path) &&
      isOn(values, 'tls.enabled') &&
      TLS_SETTING.test(settings))
  )
    return 'only the output of helm template shows its effect';
  if (
    /^(?:sentinel\.)?image\.repository$/.test(path) &&
    /^(?:library\/|valkey\/)?(?:redis|valkey)$/.test(text)
  )
    return "the chart's scripts need Bitnami's image";
  const isHarmless =
    (path === 'extraDeploy' &&
      itemsOf(value).every((each) => HARMLESS_KIND.test(childText(each, 'kind') ?? ''))) ||
    (path.endsWith('.extraEnvVars') && itemsOf(value).every((each) => childText(each, 'name') === 'TZ')) ||
    (path.endsWith('.runAsUser') && text !== '0') ||
    (path.startsWith('networkPolicy.') && !isOn(values, 'networkPolicy.enabled'));
  return isHarmless ? null : undefined;
}

export function reportUnsimulatedValues(values: ChartValues, problems: Problems): void {
  const { chart, given, defaults } = values;
  const reported = new Set<string>();
  for (const changed of changedValues(given, defaults)) {
    const leadsThere = (key: string) => `${changed.path}.`.startsWith(`${keyIn(chart, key)}.`);
    // The chart ignores other keys, which get a warning of their own.
    if (!TOP_LEVEL_KEYS.some(leadsThere)) continue;
    const [key = changed.path] = [...VALUE_COVERAGE.keys()]
      .filter(leadsThere)
      .sort((a, b) => b.length - a.length);
    const own = whyByValue(values, changed);
    const reason = own === undefined ? whyNotChecked(VALUE_COVERAGE, key) : own;
    const name = shownKey(own ? changed.path : keyIn(chart, key));
    if (reason === null || reported.has(name)) continue;
    reported.add(name);
    addNotChecked(problems, changed.value.at, name, `${name}: ${reason}`);
  }
}

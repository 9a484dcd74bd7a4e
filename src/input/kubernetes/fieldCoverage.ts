/**
 * The fields that the simulation does not read, or reads only in part. `Type.field` takes precedence over `field`, and is
 * the only form for a field that is read. `riskyValues.ts` says which values are reported.
 */
import { coverageTable } from '../../domain/deployment/coverage.ts';
import { SHARED_VOLUMES } from './apiFields.ts';

export const FIELD_COVERAGE = coverageTable({
  irrelevant: {
    'it is bookkeeping of the API server or of a tool': `status generateName selfLink uid resourceVersion generation
      creationTimestamp deletionTimestamp deletionGracePeriodSeconds managedFields revisionHistoryLimit
      progressDeadlineSeconds immutable Secret.type sops FieldRef.apiVersion terminationMessagePath terminationMessagePolicy`,
    'it applies only when the workload is deleted or resized':
      'persistentVolumeClaimRetentionPolicy whenDeleted resizePolicy',
    'the cluster is assumed to provide storage, images and room for the pods':
      'storageClassName volumeAttributesClassName imagePullSecrets',
    'it only ranks nodes, or says which of them count for a spread': `weight preferredDuringSchedulingIgnoredDuringExecution
      nodeAffinityPolicy nodeTaintsPolicy SpreadConstraint.matchLabelKeys`,
    'Redis needs no terminal, privilege or access to the Kubernetes API': `stdin stdinOnce tty hostIPC hostUsers
      allowPrivilegeEscalation procMount windowsOptions automountServiceAccountToken serviceAccountToken`,
    'it takes no access from the owner of a file':
      'runAsGroup fsGroup fsGroupChangePolicy supplementalGroups supplementalGroupsPolicy seLinuxChangePolicy',
    'it changes neither the files of a volume nor how long they last':
      'recursiveReadOnly mountPropagation medium',
    'it is judged with its volume': 'sizeLimit',
    'it concerns only connections from outside the cluster': `externalIPs loadBalancerIP loadBalancerSourceRanges
      loadBalancerClass externalTrafficPolicy healthCheckNodePort allocateLoadBalancerNodePorts nodePort hostIP`,
    'a connection still reaches a ready pod':
      'sessionAffinity sessionAffinityConfig trafficDistribution appProtocol clusterIPs ipFamilyPolicy',
  },
  'not-checked': {
    'the pods may stay Pending': `schedulerName schedulingGates schedulingGroup resourceClaims claims os minDomains
      PodSpec.nodeSelector Affinity.nodeAffinity Affinity.podAntiAffinity SpreadConstraint.topologyKey Resources.requests ContainerPort.hostPort`,
    'no pod starts unless the cluster has that object':
      'PodSpec.serviceAccountName serviceAccount priorityClassName runtimeClassName',
    'a pod is refused unless its priority class or runtime class has the same value':
      'priority preemptionPolicy overhead',
    'pods may not be created or replaced':
      'paused finalizers evictionResponders ephemeralContainers activeDeadlineSeconds',
    'a pod does not start on a node that lacks the image': 'imagePullPolicy',
    'the kubelet does not start a container that would run as root': 'runAsNonRoot',
    'the kubelet refuses unsafe ones by default, and others change TCP': 'sysctls',
    'it may deny the container something that it needs':
      'seLinuxOptions seccompProfile appArmorProfile capabilities',
    'without fsGroup, this user may be unable to write to a new volume':
      'PodSecurity.runAsUser ContainerSecurity.runAsUser',
    "the container's user may be unable to use the files":
      'mode user defaultUser bindMountOptions ConfigMapVolume.defaultMode SecretVolume.defaultMode ProjectedVolume.defaultMode',
    'it may be too small, so that Redis is killed, throttled or cannot save':
      'Resources.limits Volume.emptyDir ClaimSpec.resources',
    'a claim may stay unbound, or its volume may not be writable':
      'accessModes ClaimSpec.selector volumeName volumeMode volumeDevices',
    'scaling to zero would delete the claims, with their data': 'whenScaled',
    'its contents are unknown':
      'dataSource dataSourceRef csi image gitRepo fileKeyRef clusterTrustBundle podCertificate',
    'the folder may be shared, and does not follow its pod to another node': 'hostPath',
    'the volume may be missing, read-only, shared by the pods or tied to one node': SHARED_VOLUMES.join(' '),
    'it may make a controller change the pods or their traffic': 'Metadata.annotations Metadata.labels',
    'an update may replace several pods at once': 'maxUnavailable maxSurge',
    'the names of the other pods may not resolve':
      'dnsPolicy nameservers searches options hostAliases externalName',
    'the pod has another hostname or address': 'setHostnameAsFQDN hostnameOverride hostNetwork ipFamilies',
    'the rule may apply to other pods': 'namespaces namespaceSelector matchLabelKeys mismatchLabelKeys',
    'signals may have another effect': 'hostPID shareProcessNamespace stopSignal',
    'the pods may never become ready': 'readinessGates',
    'the container may not be restarted': 'restartPolicy restartPolicyRules',
    'the request is assumed to succeed': 'httpGet grpc tcpSocket host',
    'connections may be dropped': 'internalTrafficPolicy protocol',
  },
});

/** Undefined for a field that is simulated in full. */
export function coverageKeyOf(type: string, name: string, isRead: boolean): string | undefined {
  if (FIELD_COVERAGE.has(`${type}.${name}`)) return `${type}.${name}`;
  return isRead ? undefined : name;
}

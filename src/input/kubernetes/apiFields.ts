/**
 * The fields of the Kubernetes objects that are simulated, as in k8s.io/api 0.37. `fieldCoverage.ts` classifies those
 * that are not read.
 *
 * A field is written `name:type`. The type is `string` if omitted, or else `int`, `bool`, `any`, alternatives such as
 * `A|B`, or another entry. `[]` makes it a list, `{}` a mapping with free keys, and `!` required.
 */

interface ApiType {
  readonly read?: string;
  readonly unread?: string;
}

const OBJECT = 'apiVersion kind metadata:Metadata';
const HANDLER = 'exec:Exec tcpSocket:TcpSocket';
const SECURITY =
  'runAsGroup:int seLinuxOptions:any windowsOptions:any seccompProfile:any appArmorProfile:any';
const WORKLOAD = 'replicas:int selector:LabelSelector template:PodTemplate! minReadySeconds:int';
const AFFINITY_TERMS = `requiredDuringSchedulingIgnoredDuringExecution:AffinityTerm[]
  preferredDuringSchedulingIgnoredDuringExecution:WeightedAffinityTerm[]`;

/** Volumes that all pods of a workload would share. */
export const SHARED_VOLUMES: readonly string[] =
  `persistentVolumeClaim nfs cephfs glusterfs azureFile azureDisk awsElasticBlockStore gcePersistentDisk iscsi rbd fc
  cinder flocker flexVolume vsphereVolume quobyte photonPersistentDisk portworxVolume scaleIO storageos`.split(
    /\s+/,
  );

const API_TYPES: Readonly<Record<string, ApiType>> = {
  StatefulSet: { read: `${OBJECT} spec:StatefulSetSpec!`, unread: 'status:any' },
  Deployment: { read: `${OBJECT} spec:DeploymentSpec!`, unread: 'status:any' },
  Service: { read: `${OBJECT} spec:ServiceSpec`, unread: 'status:any' },
  PodDisruptionBudget: { read: `${OBJECT} spec:BudgetSpec`, unread: 'status:any' },
  NetworkPolicy: { read: `${OBJECT} spec:PolicySpec`, unread: 'status:any' },
  PersistentVolumeClaim: { read: `${OBJECT} spec:ClaimSpec`, unread: 'status:any' },
  ConfigMap: { read: `${OBJECT} data:string{} binaryData:string{}`, unread: 'immutable:bool' },
  // SOPS adds its key to a Secret, and Flux removes it.
  Secret: { read: `${OBJECT} data:string{} stringData:string{}`, unread: 'immutable:bool type sops:any' },
  Metadata: {
    read: 'name namespace labels:string{} annotations:string{} ownerReferences:any',
    unread: `generateName selfLink uid resourceVersion:any generation:int creationTimestamp deletionTimestamp
      deletionGracePeriodSeconds:int finalizers:string[] managedFields:any`,
  },
  LabelSelector: { read: 'matchLabels:string{} matchExpressions:LabelRequirement[]' },
  LabelRequirement: { read: 'key:string! operator:In|NotIn|Exists|DoesNotExist! values:string[]' },

  StatefulSetSpec: {
    read: `${WORKLOAD} serviceName volumeClaimTemplates:PersistentVolumeClaim[] podManagementPolicy:OrderedReady|Parallel
      updateStrategy:StatefulSetStrategy ordinals:Ordinals`,
    unread: 'revisionHistoryLimit:int persistentVolumeClaimRetentionPolicy:ClaimRetention',
  },
  StatefulSetStrategy: { read: 'type:RollingUpdate|OnDelete|Recreate rollingUpdate:StatefulSetUpdate' },
  StatefulSetUpdate: { read: 'partition:int', unread: 'maxUnavailable:any' },
  Ordinals: { read: 'start:int' },
  ClaimRetention: { unread: 'whenDeleted:Retain|Delete whenScaled:Retain|Delete' },
  ClaimSpec: {
    read: 'resources:Resources',
    unread: `accessModes:string[] selector:LabelSelector volumeName storageClassName volumeMode
      dataSource:any dataSourceRef:any volumeAttributesClassName`,
  },
  DeploymentSpec: {
    read: `${WORKLOAD} strategy:DeploymentStrategy`,
    unread: `revisionHistoryLimit:int progressDeadlineSeconds:int
      paused:bool`,
  },
  DeploymentStrategy: { read: 'type:RollingUpdate|Recreate rollingUpdate:DeploymentUpdate' },
  DeploymentUpdate: { unread: 'maxUnavailable:any maxSurge:any' },

  PodTemplate: { read: 'metadata:Metadata spec:PodSpec!' },
  PodSpec: {
    read: `containers:Container[]! initContainers:Container[] volumes:Volume[] restartPolicy:Always hostname subdomain
      terminationGracePeriodSeconds:int serviceAccountName securityContext:PodSecurity affinity:Affinity
      tolerations:Toleration[] topologySpreadConstraints:SpreadConstraint[] enableServiceLinks:bool resources:Resources
      dnsConfig:DnsConfig nodeName nodeSelector:string{}`,
    unread: `serviceAccount automountServiceAccountToken:bool imagePullSecrets:any hostIPC:bool hostUsers:bool os:any
      schedulerName priorityClassName priority:int preemptionPolicy runtimeClassName overhead:any resourceClaims:any
      ephemeralContainers:any
      activeDeadlineSeconds:int dnsPolicy:ClusterFirst|ClusterFirstWithHostNet|Default|None
      hostAliases:HostAlias[] hostNetwork:bool hostPID:bool shareProcessNamespace:bool
      readinessGates:any schedulingGates:any schedulingGroup:any evictionResponders:any setHostnameAsFQDN:bool
      hostnameOverride`,
  },
  PodSecurity: {
    read: 'runAsUser:int',
    unread: `${SECURITY} fsGroup:int fsGroupChangePolicy supplementalGroups:int[] supplementalGroupsPolicy
      seLinuxChangePolicy
      runAsNonRoot:bool sysctls:any`,
  },
  DnsConfig: { unread: 'nameservers:string[] searches:string[] options:any' },
  HostAlias: { read: 'ip:string! hostnames:string[]' },
  Affinity: {
    read: 'podAntiAffinity:PodAffinity podAffinity:PodAffinity nodeAffinity:NodeAffinity',
  },
  PodAffinity: { read: AFFINITY_TERMS },
  NodeAffinity: {
    read: 'requiredDuringSchedulingIgnoredDuringExecution:any',
    unread: 'preferredDuringSchedulingIgnoredDuringExecution:any',
  },
  WeightedAffinityTerm: { read: 'podAffinityTerm:AffinityTerm!', unread: 'weight:int!' },
  AffinityTerm: {
    read: 'labelSelector:LabelSelector topologyKey:string!',
    unread: `namespaces:string[] namespaceSelector:LabelSelector matchLabelKeys:string[] mismatchLabelKeys:string[]`,
  },
  SpreadConstraint: {
    read: 'maxSkew:int! whenUnsatisfiable:DoNotSchedule|ScheduleAnyway! labelSelector:LabelSelector',
    unread: 'topologyKey:string! minDomains:int nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys:string[]',
  },
  Toleration: {
    read: 'key operator:Exists|Equal|Lt|Gt value effect:NoSchedule|PreferNoSchedule|NoExecute tolerationSeconds:int',
  },

  Container: {
    read: `name:string! image command:string[] args:string[] workingDir ports:ContainerPort[] env:Variable[]
      envFrom:VariableSet[] resources:Resources volumeMounts:Mount[] livenessProbe:Probe readinessProbe:Probe
      startupProbe:Probe lifecycle:Lifecycle securityContext:ContainerSecurity`,
    unread: `imagePullPolicy:Always|IfNotPresent|Never resizePolicy:any volumeDevices:any terminationMessagePath
      terminationMessagePolicy stdin:bool stdinOnce:bool tty:bool
      restartPolicy:Always|OnFailure|Never restartPolicyRules:any`,
  },
  ContainerPort: { read: 'name containerPort:int! hostPort:int', unread: 'protocol:TCP|UDP|SCTP hostIP' },
  ContainerSecurity: {
    read: 'runAsUser:int privileged:bool readOnlyRootFilesystem:bool',
    unread: `${SECURITY} capabilities:any allowPrivilegeEscalation:bool procMount
      runAsNonRoot:bool`,
  },
  Resources: { read: 'limits:any{} requests:any{}', unread: 'claims:any' },
  Variable: { read: 'name:string! value valueFrom:VariableSource' },
  VariableSource: {
    read: 'fieldRef:FieldRef resourceFieldRef:ResourceRef configMapKeyRef:KeyRef secretKeyRef:KeyRef',
    unread: 'fileKeyRef:any',
  },
  FieldRef: { read: 'fieldPath:string!', unread: 'apiVersion' },
  ResourceRef: { read: 'containerName resource:string! divisor:any' },
  KeyRef: { read: 'name key:string! optional:bool' },
  VariableSet: { read: 'prefix configMapRef:ObjectRef secretRef:ObjectRef' },
  ObjectRef: { read: 'name optional:bool' },
  Mount: {
    read: 'name:string! mountPath:string! subPath subPathExpr readOnly:bool',
    unread: 'recursiveReadOnly mountPropagation bindMountOptions:any',
  },
  Probe: {
    read: `${HANDLER} initialDelaySeconds:int timeoutSeconds:int periodSeconds:int successThreshold:int
      failureThreshold:int terminationGracePeriodSeconds:int`,
    unread: 'httpGet:any grpc:any',
  },
  Lifecycle: { read: 'postStart:Hook preStop:Hook', unread: 'stopSignal' },
  Hook: { read: 'exec:Exec sleep:Sleep', unread: 'httpGet:any tcpSocket:TcpSocket' },
  Exec: { read: 'command:string[]!' },
  TcpSocket: { read: 'port:any!', unread: 'host' },
  Sleep: { read: 'seconds:int' },

  Volume: {
    read: `name:string! emptyDir:EmptyDir ephemeral:any configMap:ConfigMapVolume secret:SecretVolume
      downwardAPI:DownwardVolume projected:ProjectedVolume`,
    unread: ['hostPath', 'csi', 'image', 'gitRepo', ...SHARED_VOLUMES].map((name) => `${name}:any`).join(' '),
  },
  EmptyDir: { unread: 'medium sizeLimit:any mode:int' },
  ConfigMapVolume: {
    read: 'name items:KeyToPath[] defaultMode:int optional:bool',
    unread: 'defaultUser:int',
  },
  SecretVolume: {
    read: 'secretName items:KeyToPath[] defaultMode:int optional:bool',
    unread: 'defaultUser:int',
  },
  KeyToPath: { read: 'key:string! path:string! mode:int', unread: 'user:int' },
  DownwardVolume: { read: 'items:DownwardFile[] defaultMode:int', unread: 'defaultUser:int' },
  DownwardFile: {
    read: 'path:string! fieldRef:FieldRef resourceFieldRef:ResourceRef mode:int',
    unread: 'user:int',
  },
  ProjectedVolume: { read: 'sources:Projection[] defaultMode:int', unread: 'defaultUser:int' },
  Projection: {
    read: 'configMap:ProjectedData secret:ProjectedData downwardAPI:DownwardVolume',
    unread: 'serviceAccountToken:any clusterTrustBundle:any podCertificate:any',
  },
  ProjectedData: { read: 'name items:KeyToPath[] optional:bool' },

  ServiceSpec: {
    read: `ports:ServicePort[] selector:string{} clusterIP type:ClusterIP|NodePort|LoadBalancer|ExternalName
      publishNotReadyAddresses:bool`,
    unread: `clusterIPs:string[] externalIPs:string[] loadBalancerIP loadBalancerSourceRanges:string[] loadBalancerClass
      externalTrafficPolicy healthCheckNodePort:int sessionAffinityConfig:any ipFamilies:string[] ipFamilyPolicy
      allocateLoadBalancerNodePorts:bool
      externalName sessionAffinity:None|ClientIP internalTrafficPolicy:Cluster|Local trafficDistribution`,
  },
  ServicePort: {
    read: 'name port:int! targetPort:any',
    unread: `appProtocol nodePort:int
      protocol:TCP|UDP|SCTP`,
  },
  PolicySpec: {
    read: 'podSelector:LabelSelector policyTypes:Ingress|Egress[] ingress:IngressRule[] egress:EgressRule[]',
  },
  IngressRule: { read: 'from:PolicyPeer[] ports:PolicyPort[]' },
  EgressRule: { read: 'to:PolicyPeer[] ports:PolicyPort[]' },
  PolicyPeer: { read: 'podSelector:LabelSelector namespaceSelector:LabelSelector ipBlock:any' },
  PolicyPort: { read: 'port:any endPort:int protocol:TCP|UDP|SCTP' },
  BudgetSpec: {
    read: 'minAvailable:any maxUnavailable:any selector:LabelSelector unhealthyPodEvictionPolicy:IfHealthyBudget|AlwaysAllow',
  },
};

export interface ApiField {
  readonly use: keyof ApiType;
  readonly type: string;
  readonly shape: 'one' | 'list' | 'mapping';
  readonly isRequired: boolean;
}

function parseFields(uses: ApiType): ReadonlyMap<string, ApiField> {
  const fields = new Map<string, ApiField>();
  for (const use of ['read', 'unread'] as const) {
    for (const [, name, type = 'string', suffix, mark] of (uses[use] ?? '').matchAll(
      /(\w+)(?::([\w|]+)(\[\]|\{\})?(!)?)?/g,
    )) {
      const shape = suffix === undefined ? 'one' : suffix === '[]' ? 'list' : 'mapping';
      fields.set(name!, { use, type, shape, isRequired: mark !== undefined });
    }
  }
  return fields;
}

/** The fields of each type, by name. */
export const API_FIELDS: ReadonlyMap<string, ReadonlyMap<string, ApiField>> = new Map(
  Object.entries(API_TYPES).map(([type, uses]) => [type, parseFields(uses)]),
);

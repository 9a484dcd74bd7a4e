/** A small chart with three pods, each with a server and a Sentinel. */

const shellContainer = (name) => `        - name: ${name}
          image: redis:7.2.5
          envFrom: [{ secretRef: { name: login } }]
          command:
            - sh
            - -c
            - |`;

export const PODS = `{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: { name: {{ $name }} }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: kv } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }} }
spec:
  serviceName: {{ $name }}
  replicas: 3
  selector: { matchLabels: { app: kv } }
  template:
    metadata:
      labels: { app: kv }
      annotations:
        checksum: {{ include (print .Template.BasePath "/secret.yaml") . | sha256sum }}
    spec:
      containers:
${shellContainer('server')}
              [ "$HOSTNAME" = {{ $name }}-0 ] || set -- --replicaof {{ $name }}-0.{{ $name }} 6379
              exec redis-server --requirepass "$PASSWORD" --masterauth "$PASSWORD" "$@"
        {{- if .Values.watch }}
${shellContainer('sentinel')}
              cat >/data/s.conf <<END
              sentinel resolve-hostnames yes
              sentinel monitor m {{ tpl .Values.master . }} 6379 2
              sentinel auth-pass m $PASSWORD
              sentinel down-after-milliseconds m {{ .Values.downAfter }}
              END
              exec redis-sentinel /data/s.conf
        {{- end }}
`;
export const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: { name: login }\ndata:\n  PASSWORD: ';
export const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: kv\nversion: 1.0.0\n',
  'chart/values.yaml': 'watch: true\ndownAfter: 4700\nmaster: "{{ .Release.Name }}-0.{{ .Release.Name }}"\n',
  'chart/templates/pods.yaml': PODS,
  'chart/templates/secret.yaml': `${SECRET}{{ .Values.password | default (randAlphaNum 16) | b64enc }}\n`,
};

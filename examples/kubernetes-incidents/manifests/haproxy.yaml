# HAProxy in front of the pods of fixed-roles.yaml. It keeps connections to a server that fails its check.
apiVersion: v1
kind: ConfigMap
metadata: { name: haproxy }
data:
  haproxy.cfg: |
    defaults
      mode tcp
      timeout connect 2s
      timeout client 5m
      timeout server 5m
    listen master
      bind :6379
      option tcp-check
      tcp-check send INFO\ replication\r\n
      tcp-check expect string role:master
      default-server check inter 1s
      server r0 redis-0.redis:6379
      server r1 redis-1.redis:6379
      server r2 redis-2.redis:6379
---
apiVersion: v1
kind: Service
metadata: { name: haproxy }
spec: { selector: { app: haproxy }, ports: [{ port: 6379 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: haproxy }
spec:
  selector: { matchLabels: { app: haproxy } }
  template:
    metadata: { labels: { app: haproxy } }
    spec:
      containers:
        - {
            name: haproxy,
            image: "haproxy:2.6",
            volumeMounts: [{ name: config, mountPath: /usr/local/etc/haproxy }],
          }
      volumes: [{ name: config, configMap: { name: haproxy } }]

# A pod that reaches no Sentinel takes itself for the master, and tells its own Sentinel so.
apiVersion: v1
kind: Service
metadata: { name: redis }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: redis } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  serviceName: redis
  replicas: 3
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      initContainers:
        - name: configure
          image: redis:7.0.15
          command: [sh, -c]
          args:
            - |
              own=$(hostname -i)
              master=
              for pod in redis-0 redis-1 redis-2; do
                master=$(timeout 2 redis-cli -h "$pod.redis" -p 26379 sentinel get-master-addr-by-name mymaster | head -n 1)
                [ -n "$master" ] && break
              done
              master=${master:-$own}
              echo 'protected-mode no' > /conf/redis.conf
              [ "$master" = "$own" ] || echo "replicaof $master 6379" >> /conf/redis.conf
              printf 'sentinel %s\n' "monitor mymaster $master 6379 2" 'down-after-milliseconds mymaster 10000' > /conf/sentinel.conf
          volumeMounts: &mounts [{ name: conf, mountPath: /conf }]
      containers:
        - {
            name: redis,
            image: "redis:7.0.15",
            command: [redis-server, /conf/redis.conf],
            volumeMounts: *mounts,
          }
        - {
            name: sentinel,
            image: "redis:7.0.15",
            command: [redis-sentinel, /conf/sentinel.conf],
            volumeMounts: *mounts,
          }
      volumes: [{ name: conf, emptyDir: {} }]

# Three pods, each with a server and a Sentinel. Both keep their files on a claim, and ask the other
# Sentinels for the master at every start.
apiVersion: v1
kind: ConfigMap
metadata: { name: redis }
data:
  find-master.sh: |
    own="$HOSTNAME.redis"
    master=
    for pod in redis-0 redis-1 redis-2; do
      [ "$pod" = "$HOSTNAME" ] && continue
      master=$(timeout 2 redis-cli -h "$pod.redis" -p 26379 sentinel get-master-addr-by-name mymaster | grep '^redis-')
      [ -n "$master" ] && break
    done
    # Without an answer, keep the last known master. Pod 0 is the master only at the first start.
    if [ -z "$master" ] && [ -f /data/sentinel.conf ]; then
      master=$(awk '/^sentinel monitor/ { print $4 }' /data/sentinel.conf)
    fi
    master=${master:-redis-0.redis}
  server.sh: |
    . /scripts/find-master.sh
    [ "$master" = "$own" ] || set -- --replicaof "$master" 6379
    exec redis-server /scripts/redis.conf --replica-announce-ip "$own" "$@"
  sentinel.sh: |
    if [ ! -f /data/sentinel.conf ]; then
      . /scripts/find-master.sh
      cat > /data/sentinel.conf <<END
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $own
    sentinel monitor mymaster $master 6379 2
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 10000
    END
    fi
    exec redis-sentinel /data/sentinel.conf
  hand-over.sh: |
    [ "$(redis-cli role | head -n 1)" = master ] || exit 0
    # A write that this server accepts after the promotion would be lost.
    redis-cli client pause 20000 write
    redis-cli -p 26379 sentinel failover mymaster
    sleep 5
  redis.conf: |
    dir /data
    protected-mode no
    appendonly yes
    min-replicas-to-write 1
    min-replicas-max-lag 3
---
apiVersion: v1
kind: Service
metadata: { name: redis }
spec:
  clusterIP: None
  # The pods need each other's names before they are ready.
  publishNotReadyAddresses: true
  selector: { app: redis }
  ports:
    - { name: redis, port: 6379 }
    - { name: sentinel, port: 26379 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: redis }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: redis } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  serviceName: redis
  replicas: 3
  # In order, after a failover, pod 0 would wait for its master, and the master's pod for pod 0.
  podManagementPolicy: Parallel
  # Gives the Sentinels time to find each new pod, before a rolling update replaces the master.
  minReadySeconds: 20
  selector: { matchLabels: { app: redis } }
  template:
    metadata:
      labels: { app: redis }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: redis } }
      containers:
        - name: redis
          image: redis:8.2.1
          command: [sh, /scripts/server.sh]
          readinessProbe:
            # A replica is ready once it has the data, so a rolling update waits for its resync.
            exec:
              command: [sh, -c, "redis-cli info replication | grep -Eq 'role:master|master_link_status:up'"]
            periodSeconds: 5
          lifecycle:
            preStop:
              exec: { command: [sh, /scripts/hand-over.sh] }
          volumeMounts: &mounts
            - { name: scripts, mountPath: /scripts }
            - { name: data, mountPath: /data }
        - name: sentinel
          image: redis:8.2.1
          command: [sh, /scripts/sentinel.sh]
          lifecycle:
            preStop:
              # This Sentinel leads the failover of the other container's hook, so it must outlast it.
              exec: { command: [sleep, "8"] }
          volumeMounts: *mounts
      volumes:
        - name: scripts
          configMap: { name: redis }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }

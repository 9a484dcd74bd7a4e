# Pod 0 always starts as the master, and nothing is saved. The hook asks for a failover without pausing writes.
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
      containers:
        - name: redis
          image: redis:7.0.15
          command: [sh, -c]
          args:
            - |
              [ "$HOSTNAME" = redis-0 ] || set -- --replicaof redis-0.redis 6379
              exec redis-server --save "" --replica-announce-ip "$HOSTNAME.redis" "$@"
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    [ "$(redis-cli role | head -n 1)" = master ] || exit 0
                    redis-cli -h sentinel -p 26379 sentinel failover mymaster
                    sleep 5
---
apiVersion: v1
kind: Service
metadata: { name: sentinel }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: sentinel } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: sentinel }
spec:
  serviceName: sentinel
  replicas: 3
  selector: { matchLabels: { app: sentinel } }
  template:
    metadata: { labels: { app: sentinel } }
    spec:
      containers:
        - name: sentinel
          image: redis:7.0.15
          command: [sh, -c]
          args:
            - |
              cat > /tmp/sentinel.conf <<END
              sentinel resolve-hostnames yes
              sentinel announce-hostnames yes
              sentinel monitor mymaster redis-0.redis 6379 2
              sentinel down-after-milliseconds mymaster 10000
              sentinel failover-timeout mymaster 20000
              END
              exec redis-sentinel /tmp/sentinel.conf

# The Sentinels know every server by the IP address of its pod.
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
              master=$(timeout 2 redis-cli -h sentinel -p 26379 sentinel get-master-addr-by-name mymaster | head -n 1)
              [ -n "$master" ] || master=$(getent hosts redis-0.redis | awk '{ print $1 }')
              [ "$master" = "$(hostname -i)" ] || set -- --replicaof "$master" 6379
              exec redis-server "$@"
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
              until master=$(getent hosts redis-0.redis | awk '{ print $1 }' | grep .); do sleep 1; done
              cat > /tmp/sentinel.conf <<END
              sentinel monitor mymaster $master 6379 2
              sentinel down-after-milliseconds mymaster 10000
              sentinel failover-timeout mymaster 20000
              END
              exec redis-sentinel /tmp/sentinel.conf

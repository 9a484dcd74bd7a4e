apiVersion: v1
kind: Service
metadata: { name: peers }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: db }
  ports: [{ name: redis, port: 6379 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: one-at-a-time }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: db } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: peers
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      terminationGracePeriodSeconds: 10
      initContainers:
        - name: configure
          image: redis:7.0.15
          command:
            - sh
            - -c
            - |
              me=$HOSTNAME.peers
              master=db-0.peers
              for peer in db-0 db-1 db-2; do
                [ $peer = $HOSTNAME ] && continue
                answer=$(timeout 1 redis-cli -h $peer.peers -p 26379 sentinel get-master-addr-by-name shop | head -n 1)
                [ -n "$answer" ] && master=$answer && break
              done
              printf 'dir /data\nappendonly yes\nreplica-announce-ip %s\n' $me > /conf/redis.conf
              [ $master = $me ] || echo "replicaof $master 6379" >> /conf/redis.conf
              cat > /conf/sentinel.conf <<END
              sentinel resolve-hostnames yes
              sentinel announce-hostnames yes
              sentinel announce-ip $me
              sentinel monitor shop $master 6379 2
              sentinel down-after-milliseconds shop 20000
              END
          volumeMounts: [{ name: conf, mountPath: /conf }]
      containers:
        - name: redis
          image: redis:7.0.15
          command: [redis-server, /conf/redis.conf]
          livenessProbe:
            exec: { command: [redis-cli, ping] }
            periodSeconds: 2
          readinessProbe:
            tcpSocket: { port: 6379 }
            periodSeconds: 1
          volumeMounts:
            - { name: conf, mountPath: /conf }
            - { name: data, mountPath: /data }
        - name: sentinel
          image: redis:7.0.15
          command: [redis-sentinel, /conf/sentinel.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }]
      volumes: [{ name: conf, emptyDir: {} }]
  volumeClaimTemplates:
    - metadata: { name: data }

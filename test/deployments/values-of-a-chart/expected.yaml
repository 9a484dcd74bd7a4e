master: redis-node-0
replicas: [redis-node-1, redis-node-2]
sentinels: [redis-node-0-sentinel, redis-node-1-sentinel, redis-node-2-sentinel]
downAfterMs: 4000

master: first
replicas: [second]
sentinels: [watcher-1, watcher-2, watcher-3]

master: cache
replicas: [copy]
sentinels: [watcher-1, watcher-2, watcher-3]
failsOver: true
told: "the simulation assumes a start with --scale watcher=3"

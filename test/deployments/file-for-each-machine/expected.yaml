master: kiln-1-data
replicas: [kiln-2-data, kiln-3-data]
sentinels: [kiln-1-watch, kiln-2-watch, kiln-3-watch]
quorum: 2
downAfterMs: 4000
told: kiln-3-data, kiln-3-watch on 10.31.0.3

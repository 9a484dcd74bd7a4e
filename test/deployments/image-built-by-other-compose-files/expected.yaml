master: r1
replicas: [r2]
sentinels: [s1]
downAfterMs: 3000
told: images.yaml

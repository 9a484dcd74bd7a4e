master: r1
replicas: [r2]
sentinels: [s1, s2]
told: "r1 and s3 have no network in common: s3 does not start"

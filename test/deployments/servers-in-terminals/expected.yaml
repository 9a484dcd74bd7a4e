master: all-7001
replicas: [all-7002]
sentinels: [all-26001, all-26002, all-26003]

redis: { replicaCount: 5 }
sentinel: { enabled: true, quorum: 2 }

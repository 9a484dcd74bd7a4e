master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: "But nobody can write before that: the Sentinels take r1 for a replica, too, and have made it follow itself."
told: "takes r1 at 10.9.0.1 6379 for a replica"

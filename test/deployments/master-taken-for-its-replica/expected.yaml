master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
failsOver: false
says: "Name r1 in their replicaof, or write replica-announce-ip and replica-announce-port for each. Nobody can write even before that: the Sentinels take r1 for a replica, too, and have made it follow itself."

master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
failsOver: false
says: "Set replica-announce-ip and replica-announce-port on every server. Writes fail even before the crash: the Sentinels also list r1 as a replica and have made it replicate from itself."

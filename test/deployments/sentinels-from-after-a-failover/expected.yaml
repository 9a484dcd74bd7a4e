master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: "Sentinel config files were saved after a failover and list r2 as master, but it starts as a replica of r1, so clients find no master for the first 25 s, until the Sentinels fail over"

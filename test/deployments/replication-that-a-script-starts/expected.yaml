master: r1
replicas: [r2, r3]
sentinels: [s1, s2, s3]
# The job is over; a script of its own runs again.
startedAgain: { r2: master, r3: replica }

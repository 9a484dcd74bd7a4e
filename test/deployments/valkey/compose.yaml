services:
  r1:
    {
      image: "valkey/valkey:8.0-alpine",
      environment: { VALKEY_EXTRA_FLAGS: "--primaryauth pw --requirepass pw" },
    }
  r2:
    {
      image: "valkey/valkey:8.0-alpine",
      command: valkey-server --replicaof r1 6379 --primaryauth pw --requirepass pw,
    }
  r3:
    {
      image: "valkey/valkey:8.0-alpine",
      command: valkey-server --replicaof r1 6379 --primaryauth pw --requirepass pw,
    }
  s1:
    {
      image: "valkey/valkey:8.0-alpine",
      command: valkey-sentinel /conf/sentinel.conf,
      volumes: ["./s1:/conf"],
    }
  s2:
    {
      image: "valkey/valkey:8.0-alpine",
      command: valkey-sentinel /conf/sentinel.conf,
      volumes: ["./s2:/conf"],
    }
  s3:
    {
      image: "valkey/valkey:8.0-alpine",
      command: valkey-sentinel /conf/sentinel.conf,
      volumes: ["./s3:/conf"],
    }

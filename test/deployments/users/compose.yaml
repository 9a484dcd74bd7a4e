services:
  r1:
    {
      image: "redis:7.2",
      command: redis-server --aclfile /users.acl --masteruser copier --masterauth c,
      volumes: ["./users.acl:/users.acl"],
    }
  r2: &replica
    image: redis:7.2
    command: redis-server --aclfile /users.acl --masteruser copier --masterauth c --replicaof r1 6379
    volumes: ["./users.acl:/users.acl"]
  r3: *replica
  s1: &sentinel
    image: redis:7.2
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel

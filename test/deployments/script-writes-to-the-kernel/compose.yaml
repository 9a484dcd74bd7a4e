services:
  # The kernel's files are read-only in a container: the shell complains, and goes on.
  r1:
    {
      image: "redis:7.2",
      command: sh -c "echo never > /sys/kernel/mm/transparent_hugepage/enabled; redis-server",
    }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: redis:7.2
    command:
      - sh
      - -c
      - |
        echo 1 > /proc/sys/vm/overcommit_memory || echo "not allowed"
        printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\n' > /data/sentinel.conf
        exec redis-sentinel /data/sentinel.conf
  s2: *sentinel
  s3: *sentinel

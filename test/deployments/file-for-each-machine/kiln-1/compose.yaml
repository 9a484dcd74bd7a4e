services:
  data:
    image: redis:7.0.15
    network_mode: host
    command: redis-server --port 6379 --appendonly yes
  watch:
    image: redis:7.0.15
    network_mode: host
    configs: [{ source: sentinel, target: /etc/sentinel/sentinel.conf }]
    command: redis-sentinel /etc/sentinel/sentinel.conf
  glaze:
    image: example/glaze
    network_mode: host
    environment: { SENTINELS: "10.31.0.1:26379,10.31.0.2:26379,10.31.0.3:26379" }
configs:
  sentinel:
    content: |
      sentinel monitor kilns 10.31.0.1 6379 2
      sentinel down-after-milliseconds kilns 4000

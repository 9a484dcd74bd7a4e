x-watch: &watch { image: "${WATCH_IMAGE}" }
services:
  store: { image: "redis:7.2" }
  watch: { <<: *watch, command: redis-sentinel /w.conf }

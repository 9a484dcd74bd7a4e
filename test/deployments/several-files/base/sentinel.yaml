services:
  sentinel:
    image: ${SENTINEL_IMAGE:?needs an image}
    env_file: sentinel.env
    command: ["sh", "/start.sh"]
    volumes: ["./start.sh:/start.sh"]

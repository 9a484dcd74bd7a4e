services:
  main: { image: "shop/master:${TAG:-latest}" }
  copy: { image: "shop/replica:${TAG:-latest}" }
  watch: { image: "shop/sentinel:${TAG:-latest}", deploy: { replicas: 3 } }

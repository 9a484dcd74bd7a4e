services:
  main:
    image: redis:7.2
networks:
  default: { name: shop, external: true }

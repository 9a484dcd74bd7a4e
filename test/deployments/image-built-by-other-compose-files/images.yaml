services:
  s1: { image: "${REGISTRY-}watching-sentinel", build: ./sentinel }

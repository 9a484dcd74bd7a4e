services:
  redis: &server { image: "example/test-servers:7", profiles: [ha] }
  sentinel: { <<: *server, command: --sentinel }

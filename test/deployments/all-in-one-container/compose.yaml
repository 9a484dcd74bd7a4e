services:
  lab: { build: ., ports: ["6379:6379"] }

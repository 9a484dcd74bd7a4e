services:
  all: { build: . }

services:
  s1: { environment: { DOWN_AFTER: 2000 } }

redis_password: "{{ lookup('env', 'REDIS_PASSWORD') }}"
redis_down_after_ms: 5000

redis_conf_dir: /etc/redis
redis_master: "{{ groups['redis'] | first }}"
redis_master_address: "{{ hostvars[redis_master].ansible_default_ipv4.address }}"
redis_quorum: "{{ groups['redis'] | length // 2 + 1 }}"
redis_down_after_ms: 30000

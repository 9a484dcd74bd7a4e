- name: Install Redis and Sentinel
  ansible.builtin.apt:
    name: [redis-server, redis-sentinel]
  tags: system

- name: Write the config files
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: "{{ redis_conf_dir }}/{{ item }}"
  loop: [redis.conf, sentinel.conf]

- name: Restart the services
  ansible.builtin.service:
    name: "{{ item }}"
    state: restarted
  loop: [redis-server, redis-sentinel]
  tags: system

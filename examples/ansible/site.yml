- hosts: redis
  become: true
  roles: [redis]

set -e
exec /docker-entrypoint.sh haproxy -f /etc/haproxy/haproxy.cfg

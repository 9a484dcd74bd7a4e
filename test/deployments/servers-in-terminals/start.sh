tmux new -s one -d "redis-server --port 7001"
tmux new-session -d -s two "redis-server --port 7002 --replicaof 127.0.0.1 7001"
for number in 1 2 3; do
  tmux new -s "watcher$number" -d "redis-sentinel sentinel$number.conf"
done

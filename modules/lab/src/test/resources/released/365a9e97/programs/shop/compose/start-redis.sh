set -e
chown -R redis:redis /data
exec gosu redis redis-server --protected-mode no --dir /data "$@"

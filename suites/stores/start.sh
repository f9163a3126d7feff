#!/usr/bin/env bash
# start.sh STORE: initializes /data at the first start, and runs the server as nobody.
set -eu
if [ "$(id -u)" = 0 ]; then
  chown nobody /data
  exec gosu nobody bash "$0" "$@"
fi
export PATH=/opt/store/bin:$PATH HOME=/data LANG=C.UTF-8
cd /data

mysql_options=(--no-defaults --datadir=/data/db --socket=/tmp/socket --pid-file=/tmp/pid --skip-name-resolve)
printf '%s;\n' 'create database if not exists app' "create user if not exists app" 'grant all on app.* to app' > /tmp/init.sql

case $1 in
  postgres)
    PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
    [ -d db ] || { initdb -D db -U app && echo 'host all all all trust' >> db/pg_hba.conf; }
    exec postgres -D db -k /tmp -h '*' ;;
  mariadb)
    [ -d db ] || mariadb-install-db "${mysql_options[@]}" --skip-test-db
    exec mariadbd "${mysql_options[@]}" --init-file=/tmp/init.sql ;;
  mysql)
    [ -d db ] || mysqld "${mysql_options[@]}" --initialize-insecure
    exec mysqld "${mysql_options[@]}" --mysqlx=0 --init-file=/tmp/init.sql ;;
  mongodb)
    exec mongod --dbpath /data --bind_ip_all ;;
  rabbitmq)
    # RabbitMQ 3.10 does not start if a power failure has left a DETS file empty. After a crash, Erlang repairs such a file by renaming an
    # unsynced copy over it, which is only safe with ext4's auto_da_alloc. These files have no messages of classic queues.
    rm -rf db/*/{quorum,coordination} db/*/msg_stores/vhosts/*/recovery.dets
    export RABBITMQ_MNESIA_BASE=/data/db RABBITMQ_LOG_BASE=/tmp RABBITMQ_LOGS=- RABBITMQ_DEFAULT_USER=app RABBITMQ_DEFAULT_PASS=app
    exec /usr/lib/rabbitmq/bin/rabbitmq-server ;;
esac

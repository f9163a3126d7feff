#!/bin/bash
# Takes the steps of the usual PostgreSQL image: drop root, initdb, a first server on a Unix socket, then the real one.
set -e
if [ "$(id -u)" = 0 ]; then
    mkdir -p "$PGDATA" /var/run/postgresql
    chmod 700 "$PGDATA"
    find "$PGDATA" /var/run/postgresql ! -user postgres -exec chown postgres {} +
    exec gosu postgres "$0" "$@"
fi
# PostgreSQL refuses an empty lock file, which a crash can leave.
rm -f "$PGDATA/postmaster.pid" /var/run/postgresql/.s.PGSQL.*.lock
# A crash in the first start leaves half a database, so only the last step marks it as complete.
if [ ! -e "$PGDATA/initialized" ]; then
    find "$PGDATA" -mindepth 1 -delete
    initdb -U "$POSTGRES_USER" --pwfile=<(echo "$POSTGRES_PASSWORD")
    echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
    echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
    pg_ctl -w -o "-c listen_addresses=''" start
    psql -U "$POSTGRES_USER" -d postgres <<< "create database $POSTGRES_USER"
    pg_ctl -w -m fast stop
    sync "$PGDATA"/*.conf
    touch "$PGDATA/initialized"
    sync "$PGDATA/initialized" "$PGDATA"
fi
exec "$@"

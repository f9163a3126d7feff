# postgres.sh DATA HOST:PORT ID PRIMARY: Debian's PostgreSQL. At its first start, n1 creates the database, and the other node copies it.
set -e
# It refuses to run as root.
if [ "$(id -u)" = 0 ]; then
    exec unshare --user --map-user=65534 --map-group=65534 sh "$0" "$@"
fi
if [ ! -s "$1/PG_VERSION" ] && [ "$3" = n1 ]; then
    initdb -D "$1" -U owner -A reject --locale=C --no-sync
    # Other users of the machine can connect too, so the only role that may log in cannot run programs or read files.
    postgres --single -F -D "$1" postgres > /dev/null <<END
create role postgres login replication
grant create on schema public to postgres
grant execute on function pg_promote to postgres
END
    echo 'host all,replication postgres all trust' > "$1/pg_hba.conf"
fi
until [ -s "$1/PG_VERSION" ] || pg_basebackup -d "postgresql://postgres@$4" -D "$1" -R -c fast --no-sync; do
    sleep 0.2
done
chmod 700 "$1"
exec postgres -D "$1" -h "${2%:*}" -p "${2##*:}" -k '' -c synchronous_standby_names="$STANDBYS"

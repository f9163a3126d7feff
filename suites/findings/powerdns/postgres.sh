# postgres.sh DIRECTORY: Debian's PostgreSQL, open to everybody who reaches it.
set -e
PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH

# It refuses to run as root.
if [ "$(id -u)" = 0 ]; then
    exec unshare --user --map-user=65534 --map-group=65534 sh "$0" "$1"
fi
# A crash in the first start leaves half a database, so only the last step marks it as complete.
if [ ! -e "$1/initialized" ]; then
    find "$1" -mindepth 1 -delete
    initdb -D "$1" -U postgres -A trust --locale=C
    echo 'host all all all trust' >> "$1/pg_hba.conf"
    sync "$1/pg_hba.conf"
    touch "$1/initialized"
    sync "$1/initialized" "$1"
fi
# Without the timeout, a client that vanishes within a transaction keeps its row locks for hours.
exec postgres -D "$1" -h 0.0.0.0 -k '' -c idle_in_transaction_session_timeout=30s

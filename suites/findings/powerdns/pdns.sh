# pdns.sh DIRECTORY: Debian's PowerDNS with its HTTP API. It creates its tables at the first start.
set -e
until psql -h db -U postgres -c 'select 1' > /dev/null; do sleep 1; done
psql -h db -U postgres -c 'select from domains' > /dev/null 2>&1 \
    || psql -h db -U postgres --quiet --single-transaction -f /usr/share/pdns-backend-pgsql/schema/schema.pgsql.sql
exec /usr/sbin/pdns_server --no-config --socket-dir="$1" --disable-syslog --security-poll-suffix= --local-port=5300 --local-address=0.0.0.0 \
    --launch=gpgsql --gpgsql-host=db --gpgsql-user=postgres --gpgsql-dbname=postgres \
    --api --api-key=only-for-tests --webserver-address=0.0.0.0 --webserver-port=8081 --webserver-allow-from=0.0.0.0/0

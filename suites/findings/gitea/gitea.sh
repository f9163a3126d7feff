# gitea.sh DIRECTORY: Gitea with one administrator. It refuses to run as root.
set -e
if [ "$(id -u)" = 0 ]; then exec unshare --user --map-user=65534 --map-group=65534 sh "$0" "$1"; fi
cd "$1"
gitea="env HOME=$1 USER=nobody gitea -w $1 -c $1/app.ini"
if [ ! -e ready ]; then
    printf '%s\n' RUN_USER=nobody [server] HTTP_PORT=8000 DISABLE_SSH=true OFFLINE_MODE=true \
        [database] DB_TYPE=postgres HOST=db:5432 NAME=postgres USER=postgres MAX_IDLE_CONNS=8 [security] INSTALL_LOCK=true \
        [cron.update_checker] ENABLED=false [indexer] ISSUE_INDEXER_TYPE=db [oauth2] ENABLED=false [log] LEVEL=Error > app.ini
    $gitea migrate
    $gitea admin user create --admin --username ann --password only-for-tests --email ann@example.test
    touch ready; sync
fi
exec $gitea web

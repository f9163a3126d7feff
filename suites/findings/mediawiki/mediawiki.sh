# mediawiki.sh DIRECTORY: Debian's MediaWiki on SQLite, in PHP's own web server with four workers.
set -e
wiki=/usr/share/mediawiki
if [ ! -e "$1/installed" ]; then
    find "$1" -mindepth 1 -delete
    php $wiki/maintenance/install.php --confpath "$1" --dbtype sqlite --dbpath "$1" --server http://localhost --scriptpath "" \
        --pass only-for-tests Wiki Admin > /dev/null
    echo "\$wgCacheDirectory = '$1/cache'; \$wgTmpDirectory = '$1';" >> "$1/LocalSettings.php"
    touch "$1/installed"
    sync
fi
export MW_CONFIG_FILE="$1/LocalSettings.php" PHP_CLI_SERVER_WORKERS=4
exec php -d opcache.enable_cli=1 -d opcache.validate_timestamps=0 -q -S 0.0.0.0:8000 -t $wiki

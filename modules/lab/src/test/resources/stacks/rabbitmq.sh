# rabbitmq.sh DIRECTORY: Debian's RabbitMQ, with one scheduler and no plugins, so that it starts quickly.
echo 'loopback_users = none' > "$1/rabbitmq.conf"
export HOME="$1" LANG=C.UTF-8 RABBITMQ_CONFIG_FILE="$1/rabbitmq.conf" RABBITMQ_MNESIA_BASE="$1/mnesia" RABBITMQ_LOG_BASE="$1" RABBITMQ_LOGS=- \
    RABBITMQ_ENABLED_PLUGINS_FILE="$1/plugins" RABBITMQ_PLUGINS_EXPAND_DIR="$1/expanded" RABBITMQ_NODENAME=rabbit@localhost \
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+S 1:1 +SDcpu 1:1 +SDio 1 +sbwt none +sbwtdcpu none +sbwtdio none -setcookie stacks'
exec /usr/lib/rabbitmq/bin/rabbitmq-server

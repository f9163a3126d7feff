# kafka.sh DIRECTORY: one broker, from the jars that `.ci/install kafka` has copied.
set -ef
cat > "$1/server.properties" <<END
node.id=1
process.roles=broker,controller
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://broker:9092
controller.listener.names=CONTROLLER
controller.quorum.voters=1@localhost:9093
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
log.dirs=$1/log
log.cleaner.enable=false
log.flush.interval.messages=1
num.network.threads=1
num.io.threads=1
END
java='java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp /opt/kafka/*'
[ -s "$1/log/meta.properties" ] || $java kafka.tools.StorageTool format -t b3JkZWFsLXN0YWNrcy0wMQ -c "$1/server.properties"
exec $java kafka.Kafka "$1/server.properties"

services:
  server:
    image: &image ${KAFKA_IMAGE:-apache/kafka:4.0.0}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://server:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@server:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck: {test: "/opt/kafka/bin/kafka-topics.sh --bootstrap-server server:9092 --list"}
  client:
    image: *image
    working_dir: /opt/kafka/bin
    command:
      - |
        echo 42 | ./kafka-console-producer.sh --bootstrap-server server:9092 --topic t
        ./kafka-console-consumer.sh --bootstrap-server server:9092 --topic t --from-beginning --max-messages 1 --timeout-ms 60000 | grep -x 42

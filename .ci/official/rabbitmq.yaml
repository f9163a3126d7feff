services:
  server:
    image: ${RABBITMQ_IMAGE:-rabbitmq:4-management}
    environment: {RABBITMQ_DEFAULT_USER: test, RABBITMQ_DEFAULT_PASS: test}
    healthcheck: {test: gosu rabbitmq rabbitmq-diagnostics -q check_port_listener 5672}
  client:
    image: ${NGINX_IMAGE:-nginx:stable} # for its curl
    command:
      - |
        api() { curl -fsS --retry 5 --retry-connrefused -u test:test -X "$$1" "http://server:15672/api/$$2" --json "$$3"; }
        api PUT queues/%2F/q '{"durable": true}'
        api POST exchanges/%2F/amq.default/publish '{"properties": {}, "routing_key": "q", "payload": "hello", "payload_encoding": "string"}'
        api POST queues/%2F/q/get '{"count": 1, "ackmode": "ack_requeue_false", "encoding": "auto"}' | grep hello

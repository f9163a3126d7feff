services:
  server:
    image: &image ${REDIS_IMAGE:-redis:7.4-alpine}
    healthcheck: {test: redis-cli ping | grep PONG}
  client:
    image: *image
    command:
      - redis-cli -h server set k 42; redis-cli -h server get k | grep -x 42

services:
  redis:
    image: shop-redis
    build: {context: .., dockerfile: compose/Dockerfile, target: redis, args: [BASE_IMAGE]}
    command: --appendonly yes --appendfsync always
    healthcheck: {test: [CMD, redis-cli, ping], interval: 1s}
  worker: &shop
    image: shop
    build: {context: .., dockerfile: compose/Dockerfile, target: shop, args: [BASE_IMAGE]}
    command: node worker.js
    environment: {FIXES: "${FIXES:-none}"}
    depends_on: {redis: {condition: service_healthy}}
  api:
    <<: *shop
    command: node api.js
    ports: ["127.0.0.1::8000"]
    deploy: {replicas: 2}

# Three nodes of the service. Client port of node X: 127.0.0.1:808X, admin port: 127.0.0.1:909X.
# Plain text inside a network of their own (--insecure), and published on loopback only.
#   ./mvnw -q package -DskipTests && docker compose up --build
# Where no registry can be reached: .ci/base-image --local, and ORDEAL_BASE_IMAGE=ordeal-base:trixie in the environment.
x-node: &node
  build:
    context: node/target/image
    args:
      BASE_IMAGE: ${ORDEAL_BASE_IMAGE:-debian:trixie-slim}
  image: ordeal-node:compose
  # For /block and /unblock on the admin port.
  cap_add: [NET_ADMIN]
  stop_signal: SIGTERM

services:
  n1:
    <<: *node
    command: --id n1 --peers n1=n1:7000,n2=n2:7000,n3=n3:7000 --insecure
    ports: ["127.0.0.1:8081:8080", "127.0.0.1:9091:9090"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    command: --id n2 --peers n1=n1:7000,n2=n2:7000,n3=n3:7000 --insecure
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:9092:9090"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    command: --id n3 --peers n1=n1:7000,n2=n2:7000,n3=n3:7000 --insecure
    ports: ["127.0.0.1:8083:8080", "127.0.0.1:9093:9090"]
    volumes: ["n3:/data"]

volumes:
  n1:
  n2:
  n3:

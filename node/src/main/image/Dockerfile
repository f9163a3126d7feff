# The image of one node of the service. The build prepares this folder as node/target/image.
# Without access to a registry, build a base image with .ci/base-image and pass --build-arg BASE_IMAGE=ordeal-base:bookworm
ARG BASE_IMAGE=debian:bookworm-slim
FROM $BASE_IMAGE

# iptables blocks the node's network on request. libfaketime changes its wall clock if ORDEAL_CLOCK is set (see the script
# `start`).
RUN if ! command -v iptables >/dev/null || ! ls /usr/lib/*/faketime/libfaketime.so.1 >/dev/null 2>&1; then \
      apt-get update && apt-get install -y --no-install-recommends iptables libfaketime && rm -rf /var/lib/apt/lists/*; \
    fi

COPY runtime /opt/ordeal/runtime
COPY lib /opt/ordeal/lib
COPY start /opt/ordeal/start
RUN sh /opt/ordeal/start --archive-classes /tmp/training || echo "nodes will start without an archive of classes"; rm -rf /tmp/training

# The ports for peers, clients and operators. Whoever runs the container decides which of them to publish.
EXPOSE 7000 8080 9090
ENTRYPOINT ["/bin/sh", "/opt/ordeal/start"]

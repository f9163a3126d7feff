# A node of etcd. The folder has this machine's etcd if there is one; what is missing or does not run here comes from Debian.
# Where no registry can be reached, .ci/base-image makes a base: --build-arg BASE_IMAGE=ordeal-base:bookworm
ARG BASE_IMAGE=debian:bookworm-slim
FROM $BASE_IMAGE
COPY . /opt/etcd/
RUN /opt/etcd/etcd --version >/dev/null 2>&1 || { \
      rm -f /opt/etcd/etcd && apt-get update && apt-get install -y --no-install-recommends etcd-server && \
      rm -rf /var/lib/apt/lists/* && ln -s "$(command -v etcd)" /opt/etcd/etcd; \
    }

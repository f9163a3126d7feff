# The image of the command line. dist/build adds the unpacked archive to this context as the directory ordeal.
ARG BASE_IMAGE=debian:trixie-slim
# Debian's own Node.js is years behind the one that users have.
ARG NODE_IMAGE=node:26-trixie-slim
FROM $NODE_IMAGE AS node

FROM $BASE_IMAGE

# The Docker client gets the images of a compose project from the host's engine. Python and Node.js run users' clients and checks.
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates docker-buildx docker-cli git libatomic1 procps python3 \
    && rm -rf /var/lib/apt/lists/*

COPY --from=node /usr/local/bin/node /usr/local/bin/
RUN ln -s node /usr/local/bin/nodejs && nodejs --version

COPY as-owner entry-point /usr/local/bin/
COPY ordeal /opt/ordeal
ENV PATH=/opt/ordeal/bin:$PATH LANG=C.UTF-8
WORKDIR /work
ENTRYPOINT ["entry-point"]

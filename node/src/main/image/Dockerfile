# The image of one node of the service. The build prepares this folder as node/target/image.
# Without access to a registry, build a base image with .ci/base-image and pass --build-arg BASE_IMAGE=ordeal-base:trixie
ARG BASE_IMAGE=debian:trixie-slim
FROM $BASE_IMAGE

# The packages have a layer of their own, so that a change to the node does not install them again.
COPY install /opt/ordeal/install
RUN sh /opt/ordeal/install packages

COPY . /opt/ordeal/
RUN sh /opt/ordeal/install node

# The ports for peers, clients and operators. Whoever runs the container decides which of them to publish.
EXPOSE 7000 8080 9090
ENTRYPOINT ["/bin/sh", "/opt/ordeal/start"]

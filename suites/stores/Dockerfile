ARG BASE_IMAGE=debian:bookworm-slim
FROM $BASE_IMAGE
ARG PACKAGES
RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d \
 && apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3 gosu $PACKAGES

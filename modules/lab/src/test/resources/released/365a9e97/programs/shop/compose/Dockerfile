ARG BASE_IMAGE=debian:bookworm-slim

FROM $BASE_IMAGE AS redis
RUN apt-get update && apt-get install -y --no-install-recommends redis-server gosu && rm -rf /var/lib/apt/lists/*
COPY compose/start-redis.sh /
VOLUME /data
EXPOSE 6379
ENTRYPOINT ["sh", "/start-redis.sh"]

FROM $BASE_IMAGE AS shop
RUN apt-get update && apt-get install -y --no-install-recommends nodejs && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY api.js redis.js worker.js ./
USER nobody
CMD ["node", "api.js"]

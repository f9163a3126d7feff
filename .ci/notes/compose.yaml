# A small project for .ci/run, with a bug that only a crash shows. FIXED=yes turns on its fix.
services:
  notes:
    build: {context: ., args: {BASE: "${ORDEAL_BASE_IMAGE:-debian:bookworm-slim}"}}
    environment: {FIXED: "${FIXED:-}"}
    ports: ["8000:8000"]
    volumes: ["data:/data"]
volumes: {data: {}}

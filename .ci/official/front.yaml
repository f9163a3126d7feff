# Each other file adds a `server`, and a `client` that must use it successfully before this service starts.
services:
  front:
    image: ${NGINX_IMAGE:-nginx:stable-alpine}
    depends_on: {client: {condition: service_completed_successfully}}
  server:
    healthcheck: {interval: 5s, timeout: 30s, retries: 60}
  client:
    entrypoint: [sh, -exc]
    depends_on: {server: {condition: service_healthy}}

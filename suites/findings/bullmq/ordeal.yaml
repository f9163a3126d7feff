# A BullMQ queue and its worker, with default options. It needs Node.js, redis-server, and  npm install  in this directory.
name: bullmq
services:
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  app:
    start: [node, app.js]
    ports: {client: 8000}
    after: [redis]
operations:
  submit: {http: "PUT /job-{value}"}
settle: 10m
checks:
  every job completes: {each: submit, http: "GET /job-{value}"}

name: bullmq
inherit: none
services:
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  api:
    start: [node, bullmq-api.js]
    ports: {client: 8000}
    after: [redis]
  worker:
    start: [node, bullmq-worker.js]
    after: [redis]
operations:
  submit: {http: "PUT /jobs/{value}"}
  count: {http: GET /jobs, at: end}
settle: 2m    # BullMQ needs up to a minute to take back the job of a dead worker
checks: {jobs: [node, check-jobs.js]}

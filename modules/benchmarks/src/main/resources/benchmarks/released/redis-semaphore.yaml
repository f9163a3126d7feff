name: redis-semaphore
inherit: none
services:
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  api:
    start: [node, documents.js]
    count: 2
    ports: {client: 8000}
    after: [redis]
operations:
  edit: {http: "POST /edits/{key}", refused: [409], weight: 9}
  export: {http: "POST /exports/{key}", ok: [202], refused: [409]}
  exports: {http: "GET /exports/{key}", at: end}
settle: 40s    # an export takes 30 s
checks: {locks: [node, check-locks.js]}

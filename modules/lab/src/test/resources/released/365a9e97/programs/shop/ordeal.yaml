name: shop
environment: {FIXES: none}    # "fence,dedupe" fixes both bugs
services:
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  api:
    start: [node, api.js]
    count: 2
    ports: {client: 8000}
    after: [redis]
  worker:
    start: [node, worker.js]
    after: [redis]
operations:
  order:
    http: POST /products/{key}/orders
    body: {order: "{value}"}
    fail: [409]
  payments:
    http: GET /products/{key}/payments
    at: end
checks: {sales: [node, check.js]}
tolerates: {"power:redis": false}    # Redis does not start with a torn write in its AOF
docker: {packages: [nodejs, redis-server]}

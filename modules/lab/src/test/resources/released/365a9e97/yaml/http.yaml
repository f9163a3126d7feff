name: shop
services:
  redis: {start: [redis-server, --protected-mode, "no"], ports: [6379]}
  api: {start: [node, api.js], count: 2, ports: {client: 8000}, after: [redis]}
  worker: {start: [node, worker.js], after: [redis]}
operations:
  open: {http: "PUT /accounts/{key}", body: {balance: 100}, at: start}
  pay:
    http: POST /accounts/{key}/payments
    values: {amount: 1..5, to: key, speed: [normal, express]}
    headers: {Idempotency-Key: "{value}"}
    body: {to: "{to}", amount: "{amount}", speed: "{speed}"}
    refused: [402]
    weight: 9
  statement: {http: "GET /accounts/{key}", weight: 1, at: end}
checks: {sales: [node, check.js]}

name: shop
services:
  redis: {start: [redis-server, --protected-mode, "no"], ports: [6379]}
  api: {start: [node, api.js], count: 2, ports: {client: 8000}, after: [redis]}
  worker: {start: [node, worker.js], after: [redis]}
claims: {register: linearizable}
operations:
  read: {http: "GET /keys/{key}", absent: [404]}
  write: {http: "PUT /keys/{key}", body: "{value}"}
  cas:
    http: PUT /keys/{key}?was={expected}
    body: "{value}"
    refused: [409]
    if_absent: {http: "POST /keys/{key}", body: "{value}", refused: [409]}

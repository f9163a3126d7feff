name: foreign-app
inherit: none
environment: {BUG: none}
services:
  store: {start: [./app, store, "{data}"], ports: [8001]}
  queue: {start: [./app, queue, "{data}"], ports: [8002]}
  cache: {start: [./app, cache, "{data}"], ports: [8003]}
  api: {start: [./app, api, "{data}"], count: 2, ports: {client: 8000}, after: [store, queue, cache]}
  worker: {start: [./app, worker, "{data}"], count: 2, after: [store, queue]}
operations:
  order: {http: "POST /orders/{key}?{value}", fail: [503], weight: 3}
  save: {http: "PUT /profiles/{key}?{value}", fail: [503], weight: 2}
  remove: {http: "DELETE /profiles/{key}", fail: [503]}
  read: {http: "GET /profiles/{key}", absent: [404], fail: [503], weight: 4, at: end}
  orders: {http: "GET /orders/{key}", fail: [503], at: end}
  ledger: {http: "GET /ledgers/{key}", fail: [503], at: end}
checks: {promises: [./check]}

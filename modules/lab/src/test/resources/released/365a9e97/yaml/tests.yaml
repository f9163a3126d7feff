name: shop
services:
  redis: {start: [redis-server, --protected-mode, "no"], ports: [6379]}
  api: {start: [node, api.js], count: 2, ports: {client: 8000}, after: [redis]}
  worker: {start: [node, worker.js], after: [redis]}
tests:
  first: [python3, migrate.py]
  load: {checkout: [pytest, -qx, test_checkout.py], search: [./search.test]}
  last: [sh, audit.sh]
  environment: {BASE_URL: "http://{address:client}"}
  unknown: 75
  parallel: 3

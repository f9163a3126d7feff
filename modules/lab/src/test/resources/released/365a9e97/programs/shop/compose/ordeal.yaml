name: shop
compose: {file: docker-compose.yml, nodes: [api]}
ports: {client: 8000}
operations:
  order:
    http: POST /products/{key}/orders
    body: {order: "{value}"}
    fail: [409]
  payments:
    http: GET /products/{key}/payments
    at: end
checks: {sales: [node, ../check.js]}
tolerates: {"power:redis": false}    # Redis does not start with a torn write in its AOF

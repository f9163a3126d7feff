name: orders
environment: {BROKER: rabbitmq, FIXED: "no"}
services:
  db: {start: [sh, postgres.sh, "{data}"], ports: [5432]}
  broker: {start: [sh, rabbitmq.sh, "{data}"], ports: [5672]}
  api: {start: [/usr/bin/python3, -B, orders.py, api], ports: {client: 8000}, after: [db, broker]}
  worker: {start: [/usr/bin/python3, -B, orders.py, worker], after: [api]}
operations:
  order: {http: "POST /orders/{value}"}
database: {service: db}
checks:
  every order is shipped: {no_rows: select id from orders where not shipped}
settle: 30s
log: {allowed: [FATAL]}

name: shop
services:
  redis: {start: [redis-server, --protected-mode, "no"], ports: [6379]}
  api: {start: [node, api.js], count: 2, ports: {client: 8000}, after: [redis]}
  worker: {start: [node, worker.js], after: [redis]}
database: {driver: postgresql, name: shop, user: shop, password: secret}
operations:
  setup: {sql: "create table if not exists stock (id text primary key, sold int)"}
  list: {sql: "insert into stock values ({key}, 0) on conflict do nothing", at: start}
  buy:
    sql:
      - select sold from stock where id = {key}
      - update stock set sold = {sold} + 1 where id = {key} returning sold
    result: value
checks: {sales: [node, check.js]}

name: shop
inherit: none
services:
  api: {start: [python3, -S, -B, shop.py, api, "{data}"], ports: {client: 8000}}
  db: {start: [python3, -S, -B, shop.py, db, "{data}"], ports: [8000]}
operations:
  buy: {http: POST /orders, keep: {order: /id}}
checks:
  no order is lost: {each: buy, http: "GET /orders/{order}", wait: false}

name: shop
inherit: none
services:
  api: {start: [python3, -S, -B, shop.py, exception], ports: {client: 8000}}
operations:
  buy: {http: POST /orders}

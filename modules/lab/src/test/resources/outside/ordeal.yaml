name: payer
inherit: [PATH]
services:
  api: {start: [/usr/bin/python3, "{here}/app.py"], ports: {client: 8000}}
outside:
  api.payments.example:
    charges: {http: POST /charges, answer: {id: "{uuid}"}, idempotency: Idempotency-Key}
operations:
  order: {http: "POST /orders/{value}"}

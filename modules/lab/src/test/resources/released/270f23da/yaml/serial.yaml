name: shop
services:
  redis: {start: [redis-server, --protected-mode, "no"], ports: [6379]}
  api: {start: [node, api.js], count: 2, ports: {client: 8000}, after: [redis]}
  worker: {start: [node, worker.js], after: [redis]}
operations:
  create: {at: start, http: POST /issues, body: {title: "{key}"}, keep: {issue: /id}}
  rename: {http: "PATCH /issues/{issue}", body: {title: "{value}"}}
  close: {http: "PATCH /issues/{issue}", body: {state: closed}}
  issue: {at: end, http: "GET /issues/{issue}"}
outside:
  api.payments.example:
    charges: {http: POST /charges, answer: {id: "{uuid}"}, idempotency: Idempotency-Key}
    refunds: {http: "POST /charges/{charge}/refunds", status: 201, answer: {charge: "{charge}", amount: "{/amount}"}}
checks:
  charged once: {unique: /order, in: charges}
serial:
  ignore: [issue/views, issue/labels/*/color]
  accept: {close + rename: issue/edits, close + close (identical): answers}

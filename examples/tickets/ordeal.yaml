compose: {file: docker-compose.yml}
http: {to: "nginx:80", headers: {Authorization: "Token {token}"}}
database: {service: db}                # driver and log-in from its environment
outside:
  api.payments.example:
    charges: {http: POST /charges, answer: {id: "{uuid}"}, idempotency: Idempotency-Key}
operations:
  login:
    at: session
    steps:
      - {http: POST /users, body: {username: "u{client}", password: pw}}
      - {http: POST /login, body: {username: "u{client}", password: pw}, keep: {token: /token}}
  announce: {at: start, http: POST /events, body: {name: "{key}"}, keep: {event: /id}}
  buy:
    steps:
      - {http: "POST /events/{event}/orders", keep: {order: /id}}
      - {http: "POST /orders/{order}/pay", ok: [202], refused: [409], twice: sometimes}
checks:
  one order for a seat: {no_rows: "select event_id, seat from box_order group by 1, 2 having count(*) > 1", wait: false}
  all get paid: {no_rows: "select id from box_order where state = 'paying'", wait: true}
  no order is lost: {each: buy, http: "GET /orders/{order}", wait: false}
  charged once: {unique: /order, in: charges}

services: {api: {start: [python3, app.py]}}
http: {to: "api:8000", headers: {Authorization: "Token {token}"}}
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
  paid once: {unique: /, http: POST /payments, read_only: true}
docker: {packages: [python3]}

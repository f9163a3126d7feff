name: leaky
inherit: [API_TOKEN]
nodes: 1
cluster: virtual
ports: {client: 8000}
start: [python3, -S, -B, store.py, "{data}"]
claims: {register: linearizable}
lacks: [cas]
operations:
  read: {http: "GET /{key}", absent: [404]}
  write: {http: "PUT /{key}/{value}", headers: {X-Api-Key: Sent-In-TheRequest-JklMnoPqr}}
faults:
  login:
    do:
      - {http: POST /login, keep: {token: /ticket}}

name: likes
services:
  store: {start: [python3, -S, -B, likes.py, store], ports: [8000]}
  api: {start: [python3, -S, -B, likes.py, api], ports: {client: 8000}}
serial: true
settle: 1s
tolerates: {kill: false, tcp: false}
operations:
  like: {http: "POST /likes/{key}"}
  likes: {at: end, http: "GET /likes/{key}"}

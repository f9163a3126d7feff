name: calendar
inherit: none
services:
  vault: {start: [python3, -B, web.py, vault], ports: [8443]}
  web: {start: [python3, -B, web.py], ports: {client: 8000}, after: [vault]}
outside: {pay.example: {charges: {http: POST /charges}}}
operations:
  login: {at: session, http: POST /login}
  pay: {http: POST /pay}

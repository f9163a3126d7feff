name: tracker
inherit: none
services:
  store: {start: [python3, -B, store.py, "{data}"], ports: [7000]}
  api: {start: [python3, -B, api.py], ports: {client: 8000}, after: [store]}
http: {headers: {Authorization: "Bearer {token}"}}
serial: true
operations:
  login: {at: session, http: POST /login, body: {user: alice, password: pw}, keep: {token: /token}}
  create: {at: start, http: POST /issues, body: {title: "{key}"}, keep: {issue: /id}}
  rename: {http: "PATCH /issues/{issue}", body: {title: "{value}"}}
  close: {http: "PATCH /issues/{issue}", body: {state: closed}}
  issue: {at: end, http: "GET /issues/{issue}"}

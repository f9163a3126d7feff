name: node-redis
inherit: none
services:
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  api:
    start: [node, node-redis-notes.js]
    ports: {client: 8000}
    after: [redis]
operations:
  save: {http: "PUT /notes/{key}", values: {text: unicode 1..200}, body: {text: "{text}"}}
  load: {http: "GET /notes/{key}", absent: [404], weight: 1, at: end}
checks: {texts: [node, check-texts.js]}

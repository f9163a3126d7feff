name: notes
inherit: none
environment: {BUG: none}
services:
  store: {start: [./notes, store], ports: [6379]}
  api: {start: [./notes, api], ports: {client: 8000}, after: [store]}
tolerates: {"kill:store": false, "stop:store": false}
serial: true
settle: 1s
operations:
  add: {http: "POST /{key}?{value}"}
  notes: {http: "GET /{key}", at: end}
checks:
  no note is lost: {each: add, http: "GET /{key}", where: {/: "{value}"}, wait: false}

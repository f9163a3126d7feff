# Together, these descriptions reach every map, choice and number of the schema.
nodes: 3
ports: {client: 8000, peer: 9000}
start: [server]
links: proxy
leader: "http://{ip}:{client}/leader"
members:
  {list: [list], add: [add], remove: {http: "POST /remove?id={id}", ok: [200]}, transfer: [transfer], learners: [learners],
   promote: [promote], demote: [demote], rejoins_with_data: false, changes_by_itself: true, permanent_learners: [n3]}
never_elected: [n2]
docker: {packages: [nodejs]}
ssh: {upload: [server.js], install: [npm, ci]}
client: [client]
claims: {register: linearizable, queue: unordered, bank: serializable, list-append: serializable}
may_lose_commits: true
lock_expiry: 2s
deduplicates: false
availability: {quorum: 3, partial_partitions: true, removed_nodes: true}
log: {failures: [corrupt]}
chores: {compact: {http: POST /compact}}
faults:
  every-step:
    at: follower
    do: [{at: leader, run: [list]}, {http: POST /drain}, {cut: target, from: other}, {reconnect: target}, {pause: all}, {resume: all}, {wait: 1s}]
    undo: [{leave: target}, {stop: target}, {kill: others}, {wipe: target}, {start: others}, {join: target}]
invariants: {one-leader: {one_value: 'leads in term (\d+)'}}
---
ports: {client: 8000}
attach: {nodes: {n1: {client: "127.0.0.1:8001"}}}
database: {driver: postgresql, name: app, user: app}
claims: {register: linearizable}
operations:
  read: {sql: select v from t, result: value}
  write: {sql: "update t set v = {value}"}
  cas:
    sql: "update t set v = {value} where v = {expected}"
    if_absent: {http: POST /t}
---
ports: {client: 8000}
start: [server]
leader: {url: "http://{ip}:{client}/status", result: /leader}
bootstrap: {args: [--new], every_start: true, http: POST /init, steps: [{http: POST /open}]}
join: {http: POST /learners, steps: [{http: POST /voters}]}
client: [client]
claims: {register: linearizable}
---
compose: {file: compose.yaml, nodes: [api], client_ports: {api: 8001}}
ports: {client: 8000}
tests: {load: [pytest], unknown: 75, parallel: 2, rate: 2}
faults: {flush: {do: [flush]}}
---
services:
  api: {start: [api], count: 2}
  db: {start: [postgres], ports: [5432]}
http: {to: "api:8000", basic_auth: {user: admin}, cookies: true, tls: {name: api, ports: [client]}}
database: {service: db, port: 5432}
operations:
  order: {http: "POST /orders/{value}", weight: 2, twice: always, keep: {id: {json: /id}}}
  audit: {at: end, steps: [{http: GET /orders, result: /items, decode: base64}]}
  upload:
    steps:
      - {http: POST /files, multipart: {note: {data: text, filename: a.txt}}, compression: gzip, redirects: 2}
      - {http: POST /graphql, graphql: {query: "{files {id}}"}, pages: {offset: skip, max: 5}, retry: 3}
serial: {rows: {compare: [ledger]}, ignore: [audit/time], accept: {order + order: [audit/count]}, without: [order]}
outside:
  pay.example.com: {charges: {http: POST /charges, status: 201}}
checks:
  no orphans: {no_rows: select id from orphans}
  stored: {each: order, http: "GET /orders/{value}", after_step: 1}
  no crashes: {no_errors: [5xx]}
  charged once: {unique: /id, in: charges}
  booked: {command: [python3, booked.py], wait: true}
  counted: {total: order, sql: select count(*) from orders}

name: parse-server
inherit: none
services:
  db:
    start: [sh, postgres.sh, "{data}"]
    ports: [5432]
    ready: [pg_isready, -h, 127.0.0.1, -U, postgres]
  redis:
    start: [redis-server, --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
    ports: [6379]
  parse:
    start: [node, node_modules/parse-server/bin/parse-server, parse-config.js]
    environment: {PARSE_SERVER_LOGS_FOLDER: "null"}
    after: [db, redis]
http: {to: "parse:1337", headers: {X-Parse-Application-Id: notes}}
operations:
  add: {http: POST /parse/classes/Note, body: {text: "text {value}"}, keep: {note: /objectId}}
settle: 5s
checks:
  no note is lost: {each: add, http: "GET /parse/classes/Note/{note}"}
log: {allowed: [FATAL]}    # PostgreSQL's word for a connection that ends

name: likes
environment: {FIXED: "no"}
services:
  db:
    start: [mongod, --dbpath, "{data}", --bind_ip_all, --nounixsocket, --quiet, --setParameter, diagnosticDataCollectionEnabled=false]
    ports: [27017]
  api: {start: [/usr/bin/python3, -B, likes.py], ports: {client: 8000}, after: [db]}
operations:
  like: {http: "POST /likes/{key}"}
checks:
  every like counts: {total: like, http: "GET /likes/{key}"}
settle: 5s

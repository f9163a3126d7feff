# The PowerDNS Authoritative Server on PostgreSQL. It needs the Debian packages pdns-server, pdns-backend-pgsql and postgresql.
name: powerdns
services:
  db: {start: [sh, postgres.sh, "{data}"], ports: [5432]}
  dns: {start: [sh, pdns.sh, "{data}"], ports: {client: 8081}, after: [db]}
http: {headers: {X-API-Key: only-for-tests}}
serial: true
operations:
  new_zone:
    at: start
    http: POST /api/v1/servers/localhost/zones
    body: {name: "{key}.example.", kind: Native, nameservers: [ns.example.]}
  set_text:
    http: PATCH /api/v1/servers/localhost/zones/{key}.example.
    body: {rrsets: [{name: "www.{key}.example.", type: TXT, ttl: 60, changetype: REPLACE, records: [{content: '"{value}"'}]}]}
    refused: [404, 422]
  set_alias:
    http: PATCH /api/v1/servers/localhost/zones/{key}.example.
    body: {rrsets: [{name: "www.{key}.example.", type: CNAME, ttl: 60, changetype: REPLACE, records: [{content: "h{value}.example."}]}]}
    refused: [404, 422]
  set_account:
    http: PUT /api/v1/servers/localhost/zones/{key}.example.
    body: {kind: Master, account: "{value}"}
    refused: [404]
  annotate:
    http: POST /api/v1/servers/localhost/zones/{key}.example./metadata
    body: {kind: X-NOTE, metadata: ["{value}"]}
    refused: [404]
  delete: {http: "DELETE /api/v1/servers/localhost/zones/{key}.example.", refused: [404]}
  zone: {at: end, http: "GET /api/v1/servers/localhost/zones/{key}.example.", absent: [404]}
  notes: {at: end, http: "GET /api/v1/servers/localhost/zones/{key}.example./metadata", absent: [404]}

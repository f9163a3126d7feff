# yaml-language-server: $schema=ordeal.schema.json
name: raft-store
docker: {build: image}
inherit: none
ports: {client: 8000, peer: 9000}
start: [raft-store, -id, "{address:client}", -listen, "{listen:client}", -peer, "{address:peer}", -data, "{data}",
        -log-entries, "{setting:SNAPSHOT_ENTRIES}", -batch-entries, "{setting:BATCH_ENTRIES}"]
settings: {SNAPSHOT_ENTRIES: [8192, 20], BATCH_ENTRIES: [64, 4]}
bootstrap: {args: [-bootstrap]}
join: {http: "POST /join?id={address:client}&peer={address:peer}"}
leader: "http://{ip}:{client}/status"
claims: {register: linearizable}
operations:
  read: {http: "GET /keys/{key}", absent: [404], fail: [503], redirects: 2}
  write: {http: "PUT /keys/{key}", body: "{value}", fail: [503], redirects: 2}
  cas: {http: "PUT /keys/{key}?was={expected}", body: "{value}", refused: [409], fail: [503], redirects: 2,
        if_absent: {http: "PUT /keys/{key}?was=", body: "{value}", refused: [409], fail: [503], redirects: 2}}
invariants:
  one log: {applied: 'applied (?<index>\d+): (?<key>\w+)=(?<value>.*)'}
  one leader: {leads: 'leads term (\d+)'}
members:
  list: "http://{ip}:{client}/voters"
  add: {http: "POST /join?id={address:client}&peer={address:peer}"}
  remove: {http: "POST /remove?id={address:client}"}
  transfer: {http: "POST /transfer?id={address:client}&peer={address:peer}"}
  learners: "http://{ip}:{client}/learners"
  demote: {http: "POST /demote?id={address:client}"}

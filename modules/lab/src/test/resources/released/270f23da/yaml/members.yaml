name: store
nodes: 3
ports: {client: 8000, peer: 9000}
start: [python3, server.py, --id, "{id}", --client, "{listen:client}", --peer, "{listen:peer}",
        --others, "{others:{id}={address:peer}}", --data, "{data}", --fixed]
environment: {PYTHONUNBUFFERED: "1"}
files: {"conf/id.txt": "{id} is node {n}\n"}
ready: tcp
client: [python3, client.py]
claims: {register: linearizable}
log: {failures: ["checksum mismatch", '/lost \d+ pages/'], allowed: ["exit code 3"]}
leader: "http://{ip}:{client}/leader"
members:
  list: "http://{ip}:{client}/members"
  add: [curl, -fsS, "http://{leader:client}/add?id={id}&address={address:peer}"]
  remove: [curl, -fsS, "http://{leader:client}/remove?id={id}"]
bootstrap: {http: POST /init, body: []}
join:
  steps:
    - {http: POST /add-learner, body: ["{n}", "{address:peer}"], ok: [200 Ok]}
    - {http: POST /change-membership, body: "[{peers:{n}}]", ok: [200 Ok]}

name: store
nodes: 3
ports: {client: 8000, peer: 9000}
start: [python3, server.py, --id, "{id}", --client, "{listen:client}", --peer, "{listen:peer}",
        --others, "{others:{id}={address:peer}}", --data, "{data}", --mended]
environment: {PYTHONUNBUFFERED: "1"}
files: {"conf/id.txt": "{id} is node {n}\n"}
links: proxy
ready: tcp
client: [python3, client.py]
claims: {register: linearizable}
leader: "http://{ip}:{client}/leader"
members:
  list: "http://{ip}:{client}/members"
  add: [curl, -fsS, "http://{leader:client}/add?id={id}&address={address:peer}"]
  remove: [curl, -fsS, "http://{leader:client}/remove?id={id}"]
log: {failures: ["checksum mismatch", '/lost \d+ pages/'], allowed: ["exit code 3"], expected: ["steps down", '/installed a snapshot at \d+/']}
checks: {register: [python3, stock.py]}

name: store
nodes: 3
ports: {client: 8000, peer: 9000}
start: [python3, server.py, --id, "{id}", --client, "{listen:client}", --peer, "{listen:peer}",
        --others, "{others:{id}={address:peer}}", --data, "{data}", --fixed]
environment: {PYTHONUNBUFFERED: "1"}
files: {"conf/id.txt": "{id} is node {n}\n"}
links: proxy
ready: tcp
leader: [test, "{id}", =, n1]
client: [python3, client.py]
claims: {register: linearizable}

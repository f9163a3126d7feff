name: store
nodes: 1
ports: {client: 8000}
inherit: none
start: [python3, -S, store.py, "{listen:client}", "{data}"]
client: [python3, -S, client.py]
claims: {register: linearizable}
lacks: [cas]

name: go-store
nodes: 1
ports: {client: 8000}
start: [./store, serve, "{listen:client}", "{data}"]
client: [./store, client]
claims: {register: linearizable}

name: java-store
nodes: 1
ports: {client: 8000}
start: ["{java}", Store.java, serve, "{listen:client}", "{data}"]
client: ["{java}", Store.java, client]
claims: {register: linearizable}

# One Redis server that fsyncs every write. redis-server must be on the PATH.
name: redis-aof
nodes: 1
ports: {client: 6379}
start: [redis-server, --bind, "{ip}", --port, "{client}", --dir, "{data}", --protected-mode, "no", --appendonly, "yes", --appendfsync, always]
client_of: "redis:no-wait"
claims: {register: linearizable}

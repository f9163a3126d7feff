# One Valkey server that fsyncs every write. valkey-server must be on the PATH.
name: valkey
nodes: 1
ports: {client: 6379}
start: [valkey-server, --bind, "{ip}", --port, "{client}", --dir, "{data}", --protected-mode, "no", --appendonly, "yes", --appendfsync, always]
client_of: "redis:no-wait"
claims: {register: linearizable}

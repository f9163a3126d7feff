# Servers in C that each count by themselves, durably.
name: counters
nodes: 3
ports: {client: 6379}
start: [redis-server, --bind, "{ip}", --protected-mode, "no", --dir, "{data}", --appendonly, "yes", --appendfsync, always]
client: [python3, client.py]
claims: {ids: linearizable}

name: redis-alone
nodes: 1
ports: {client: 6379}
start: [redis-server, --bind, "{ip}", --port, "{client}", --dir, "{data}", --protected-mode, "no", --appendonly, "yes", --appendfsync, always,
        --io-threads, "{setting:IO_THREADS}", --auto-aof-rewrite-min-size, "{setting:REWRITE_BYTES}"]
settings: {IO_THREADS: [1, 2], REWRITE_BYTES: [64mb, 2kb]}
client_of: "redis:no-wait"
claims: {register: linearizable}

# Describes the system under test. To test it: ordeal run register --system ordeal.yaml
# docs/your-system.md explains every line. Ordeal reports errors in this file with their line numbers.

name: my-store
nodes: 3                # --nodes overrides this

# The ports of a node: "client" for clients, "peer" for the other nodes. These numbers are used if each node has its own IP
# address. If all nodes share the address of this machine, Ordeal selects free ports.
ports: {client: 8000, peer: 9000}

# The command that starts a node. Each node runs in its own folder. A word that is the name of a file beside this one is
# replaced by the path of that file. Placeholders:
#   {id}              the name of the node: n1
#   {n}               the number of the node: 1
#   {data}            a folder whose files survive restarts
#   {listen:PORT}     HOST:NUMBER on which the node listens; {ip} and {PORT} are its two parts
#   {address:PORT}    HOST:NUMBER at which other nodes reach it
#   {java}            the path of the program java on which Ordeal runs
#   {peers:FORMAT}    FORMAT for each node, separated by commas; {others:FORMAT} leaves out this node
start: [python3, server.py, --id, "{id}", --client, "{listen:client}", --peer, "{listen:peer}",
        --others, "{others:{id}={address:peer}}", --data, "{data}"]

# environment: {STORE_HOME: "{data}"}
# files: {"conf/store.conf": "listen = {listen:client}\n"}      # files that are written to the node's folder before it starts

# How Ordeal cuts links between nodes for --faults partition, if they run as local processes:
#   proxy       by a proxy on every link; {others:…} and {peers:…} then contain the addresses of the proxies
#   http-proxy  by an HTTP proxy, for nodes that use HTTP and obey HTTP_PROXY, as programs in Go do
#   direct      not at all; use --cluster netns or docker
links: proxy

# How Ordeal detects that a node is ready: tcp (the client port accepts connections), tcp:PORT, a URL such as
# "http://{ip}:{client}/health", or a list with a command.
ready: tcp

# The command that starts the client program, which calls your system.
client: [python3, client.py]

# The consistency that your system promises, for each workload. Ordeal reports a violation if it breaks this promise.
claims: {register: linearizable}

# Programs of your own that judge each run (docs/reference/your-checks.md):
# checks: {stock: [python3, stock.py]}

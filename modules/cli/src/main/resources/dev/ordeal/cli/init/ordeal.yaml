# yaml-language-server: $schema=ordeal.schema.json
# Describes the system under test. To test it: ordeal run register --system ordeal.yaml
# docs/your-system.md explains every line. Ordeal reports errors in this file with their line numbers.

name: my-store
nodes: 3                # --nodes overrides this

# The ports of a node: "client" for clients, "peer" for the other nodes. These numbers are used if each node has its own IP
# address. If all nodes share the address of this machine, Ordeal selects free ports.
ports: {client: 8000, peer: 9000}

# The command that starts a node. Each node runs in its own directory. A word that is the name of a file beside this one is
# replaced by the path of that file. Placeholders:
#   {id}              the name of the node: n1
#   {n}               the number of the node: 1
#   {data}            a directory whose files survive restarts
#   {listen:PORT}     HOST:NUMBER on which the node listens; {ip} and {PORT} are its two parts
#   {address:PORT}    HOST:NUMBER at which other nodes reach it
#   {java}            the path of the program java on which Ordeal runs
#   {peers:FORMAT}    FORMAT for each node, separated by commas; {others:FORMAT} leaves out this node
start: [START]

# Which of your own variables programs get with --cluster virtual: none, all, or a list such as [PATH, STORE_TOKEN]. With none, a
# seed gives the same run in each shell.
inherit: none

# The day on which runs with --cluster virtual start. Certificates and tokens must be valid then.
date: TOMORROW

# environment: {STORE_HOME: "{data}"}
# files: {"conf/store.conf": "listen = {listen:client}\n"}      # files that are written to the node's directory before it starts

# How Ordeal cuts links between nodes for --faults partition, if they run as local processes:
#   proxy       by a proxy on every link; {others:…} and {peers:…} then contain the addresses of the proxies
#   http-proxy  by an HTTP proxy, for nodes that use HTTP and obey HTTP_PROXY, as programs in Go do
#   direct      not at all; use --cluster netns or docker
links: proxy

# How Ordeal detects that a node is ready: tcp (the client port accepts connections), tcp:PORT, a URL such as
# "http://{ip}:{client}/health", or a list with a command.
ready: tcp

# How Ordeal finds the leader, for faults such as kill:leader: a line that a new leader logs, a URL, or a list with a command.
# leader: {log: "became the leader"}
# failover: true        # another node takes over from an isolated leader

# How the cluster forms, if start does not list the members. n1 gets the arguments of bootstrap, and the others those of join.
# bootstrap: {args: [--new]}
# join: {args: [--join, "{leader:client}"]}

# The command that starts the client program, which calls your system.
client: [CLIENT]

# The consistency that your system promises, for each workload. Ordeal reports a violation if it breaks this promise.
claims: {register: linearizable}

# Programs of your own that judge each run (docs/reference/your-checks.md):
# checks: {stock: [python3, stock.py]}

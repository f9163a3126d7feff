name: chain
nodes: 3
inherit: none
ports: {client: 8000, peer: 9000}
start: [./chain, "{n}", "{listen:client}", "{listen:peer}", "{peers:{address:peer}}"]
environment: {BUG: none}
client: [./client]
claims: {register: linearizable}
tolerates: {kill: false, disk: false}

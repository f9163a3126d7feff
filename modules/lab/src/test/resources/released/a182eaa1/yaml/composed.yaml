name: composed
ports: {client: 8080, peer: 7000}
compose: {file: docker-compose.yml, nodes: [n1, n2, n3]}
client_of: ordeal-raft
claims: {register: linearizable}

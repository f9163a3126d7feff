name: changing-raft
nodes: 3
inherit: none
ports: {client: 8000, peer: 9000, status: 7000}
start: [./server, "{n}", "{data}", "{listen:client}", "{listen:peer}", "{listen:status}", "{peers:{address:peer}}"]
environment: {BUG: none, ASSERTS: "0"}
leader: "http://{ip}:{status}/leader"
members:
  list: "http://{ip}:{status}/voters"
  learners: "http://{ip}:{status}/learners"
  add: {http: "POST /add?n={n}", port: status}
  promote: {http: "POST /promote?n={n}", port: status}
  demote: {http: "POST /demote?n={n}", port: status}
  remove: {http: "POST /remove?n={n}", port: status}
  transfer: {http: "POST /transfer?n={n}", port: status}
client: [./client]
claims: {register: linearizable}

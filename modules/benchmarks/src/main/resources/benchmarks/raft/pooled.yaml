name: pooled-raft
nodes: 3
inherit: none
ports: {client: 8000, peer: 9000, status: 7000}
start: [./server, "{n}", "{data}", "{listen:client}", "{listen:peer}", "{listen:status}", "{peers:{address:peer}}"]
environment: {BUG: none, POOLED: "1", ASSERTS: "1", LOG_ENTRIES: "1"}
leader: "http://{ip}:{status}/leader"
client: [./client]
claims: {register: linearizable}
invariants:
  one log: {applied: 'applies (?<index>\d+) of term (?<term>\d+): (?<key>[^=]*)=(?<value>.*)', once: true}
  one leader: {leads: 'leads in term (\d+)'}
  own vote: {votes: 'campaigns in term (\d+)'}
  elections:
    term: '(?:starts|steps down) in term (\d+)'
    votes: 'votes for (?P<candidate>\w+) in term (?P<term>\d+)'
    starts: 'recovers term (?<term>\d+) and its vote for (?<candidate>\w+)'

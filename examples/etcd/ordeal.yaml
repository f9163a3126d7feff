name: my-etcd
nodes: 3
inherit: none
ports: {client: 2379, peer: 2380}
start:
  - etcd
  - --name={id}
  - --data-dir={data}
  - --listen-peer-urls=http://{listen:peer}
  - --initial-advertise-peer-urls=http://{address:peer}
  - --listen-client-urls=http://{listen:client}
  - --advertise-client-urls=http://{address:client}
  - --initial-cluster={peers:{id}=http://{address:peer}}
  - --snapshot-count={setting:SNAPSHOT_ENTRIES}
settings: {SNAPSHOT_ENTRIES: [100000, 50]}
ready: "http://{ip}:{peer}/version"
leader: {url: "http://{ip}:{client}/v2/stats/self", result: /state}
environment: {ETCD_ENABLE_V2: "true"}
docker: {packages: [etcd-server]}
client_of: etcd
claims: {register: linearizable}
tolerates: {first-start: false}

faults:
  defragment: {do: {http: POST /v3/maintenance/defragment, body: {}}}
  rejoin:
    at: follower
    do:
      - {http: POST /v3/maintenance/status, body: {}, keep: {member: /header/member_id}, retry: 30s}
      - {at: leader, http: POST /v3/cluster/member/remove, body: {ID: "{member}"}, ok: [200, 404], timeout: 5s, retry: 30s}
      - wipe
    undo:
      - {at: leader, http: POST /v3/cluster/member/add, body: {peerURLs: ["http://{target:peer}"]}, ok: [200, 4xx already exists], timeout: 5s, retry: 30s}
      - {at: others, http: POST /v3/kv/range, body: {key: AA==}, timeout: 5s, retry: 30s}  # Until all know the new member.
      - start: [--initial-cluster-state=existing]

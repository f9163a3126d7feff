name: consul
inherit: none
ports: {client: 8500, peer: 8300}
start: [consul, agent, -server, -bootstrap-expect=3, "-node={id}", "-bind={ip}", "-client={ip}", "-data-dir={data}", -config-file=agent.hcl]
files:
  agent.hcl: |
    retry_join = [{others:"{ip}"}]
    retry_interval = "1s"
    disable_update_check = true
    performance {{ raft_multiplier = 1 }}
    autopilot {{ cleanup_dead_servers = false }}
leader: "http://{ip}:{client}/v1/status/leader"
operations:
  read:
    http: GET /v1/kv/{key}?consistent
    result: /0/Value
    decode: base64
    version: /0/ModifyIndex
    absent: [404]
  write: {http: "PUT /v1/kv/{key}", body: "{value}", ok: [200 true]}
  cas: {http: "PUT /v1/kv/{key}?cas={version}", body: "{value}", ok: [200 true], refused: [200 false]}
claims: {register: linearizable}

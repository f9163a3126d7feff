name: mongodb
inherit: none
ports: {client: 27017}
start: [mongod, --replSet, ordeal, --bind_ip, "{ip}", --port, "{client}", --dbpath, "{data}", --nounixsocket, --quiet,
        --wiredTigerCacheSizeGB, "0.25", --oplogSize, "16"]
docker: {image: "mongo:8"}
leader: {log: "Transition to primary complete"}
failover: true
# A run takes the first value of each. With the write concern 1, a failover loses acknowledged writes.
settings:
  WRITE_CONCERN: [majority, "1"]
  READ_CONCERN: [linearizable, local]
client: [python3, client.py,
         "mongodb://{peers:{address:client}}/?replicaSet=ordeal&w={setting:WRITE_CONCERN}&readConcernLevel={setting:READ_CONCERN}"]
claims: {register: linearizable}
lacks: [cas]

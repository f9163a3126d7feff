name: postgres-failover
nodes: 2
cluster: simulation
ports: {client: 5432}
start: [sh, postgres.sh, "{data}", "{listen:client}", "{id}", "{others:{address:client}}"]
environment:
  PATH: /usr/lib/postgresql/15/bin:/usr/bin:/bin
  STANDBYS: "" # asynchronous replication; "*" makes it synchronous
ready: [pg_isready, -d, "postgresql://{listen:client}"]
leader: [psql, "postgresql://postgres@{listen:client}", -Atc, "select (not pg_is_in_recovery())::text"]
log: {allowed: [FATAL]}
database: {driver: postgresql, name: postgres, user: postgres}
claims: {register: linearizable}
lacks: [cas]
operations:
  setup: {sql: "create table if not exists registers (id text primary key, value text)"}
  write: {sql: "insert into registers values ({key}, {value}) on conflict (id) do update set value = excluded.value"}
  read: {sql: "select value from registers where id = {key} for share"} # A standby refuses the lock.

faults:
  failover:
    at: leader
    do: [cut, {wait: 300ms}, kill, {at: other, run: [psql, "postgresql://postgres@{listen:client}", -c, "select pg_promote()"]}]
    undo:
      - reconnect
      - wipe
      - [pg_basebackup, -d, "postgresql://postgres@{other:client}", -D, "{data}", -R, -c, fast]
      - start

name: leases
ports: {client: 8000}
docker: {image: "ordeal-test-leases:1"}
start: [/leases, "-clock=monotonic", "-id={id}", "-listen={listen:client}", "-nodes={peers:{address:client}}", "-data={data}"]
data_files: [changes]
claims: {register: linearizable}
operations:
  read: {http: "GET /keys/{key}", absent: [404]}
  write: {http: "PUT /keys/{key}", body: "{value}"}
  cas: {http: "PUT /keys/{key}?was={expected}", body: "{value}", refused: [409]}

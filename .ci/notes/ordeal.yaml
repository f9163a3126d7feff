name: notes
cluster: virtual
compose: {file: compose.yaml}
http: {to: "notes:8000"}
operations:
  write: {http: "PUT /notes/{value}"}
checks:
  no note is lost: {each: write, http: "GET /notes/{value}"}
settle: 1s

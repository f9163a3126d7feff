name: stores
compose: {file: compose.yaml}
http: {to: "api:8000"}
operations:
  put: {http: "PUT /i{value}"}
checks:
  acknowledged writes stay: {each: put, http: "GET /i{value}"}

name: solid
inherit: none
services:
  solid:
    start: [node, node_modules/@solid/community-server/bin/server.js, --config, "@css:config/file-root.json", --rootFilePath, "{data}", --baseUrl, "http://localhost/"]
http: {to: "solid:3000"}
operations:
  setup: {http: PUT /note, headers: {Content-Type: text/plain}, body: new, ok: [201, 205]}
  edit:
    steps:
      - {http: GET /note, keep: {etag: ETag}}
      - {http: PUT /note, headers: {Content-Type: text/plain, If-Match: "{etag}"}, body: "text {value}", ok: [205], refused: [412]}
checks:
  one edit for an ETag: {unique: /etag, in: edit}

# All clients edit one flow, so overlapping requests cannot lose it.
name: node-red-edit
inherit: none
services:
  red:
    start: [node, node_modules/node-red/red.js, --settings, "{folder}/settings.js", --userDir, "{data}", --port, "1880", flows.json]
    files: {settings.js: "exports.uiHost = '0.0.0.0'\n"}
    ports: {client: 1880}
operations:
  setup: {http: POST /flow, body: {label: new, nodes: []}, keep: {flow: /id}}
  edit: {http: "PUT /flow/{flow}", body: {label: "f{value}", nodes: []}, refused: [404]}
settle: 5s
checks:
  no flow is lost: {each: edit, http: "GET /flow/{flow}"}

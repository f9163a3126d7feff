name: node-red-add
inherit: none
services:
  red:
    start: [node, node_modules/node-red/red.js, --settings, "{folder}/settings.js", --userDir, "{data}", --port, "1880", flows.json]
    files: {settings.js: "exports.uiHost = '0.0.0.0'\n"}
    ports: {client: 1880}
operations:
  add: {http: POST /flow, body: {label: "f{value}", nodes: []}, keep: {flow: /id}}
settle: 5s
checks:
  no flow is lost: {each: add, http: "GET /flow/{flow}"}

# Node-RED with its default storage. It needs Node.js 22, and  npm install  in this directory.
name: node-red
nodes: 1
ports: {client: 1880}
start: [node, node_modules/node-red/red.js, --settings, "{folder}/settings.js", --userDir, "{data}", --port, "{client}", --no-telemetry, flows.json]
files: {settings.js: "exports.uiHost = '{ip}'\n"}
operations:
  add: {http: POST /flow, body: {label: "f{value}", nodes: []}, keep: {flow: /id}}
settle: 5s
checks:
  no flow is lost: {each: add, http: "GET /flow/{flow}"}

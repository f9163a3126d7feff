# Gitea 1.25.5 on PostgreSQL. It needs gitea and git on the PATH, and the Debian package postgresql.
name: gitea
services:
  db: {start: [sh, postgres.sh, "{data}"], ports: [5432]}
  api: {start: [sh, gitea.sh, "{data}"], ports: {client: 8000}, after: [db]}
serial: true
http: {headers: {Authorization: "token {token}"}}
operations:
  setup:
    steps:
      - http: POST /api/v1/users/ann/tokens
        headers: {Authorization: Basic YW5uOm9ubHktZm9yLXRlc3Rz}   # ann:only-for-tests
        body: {name: tests, scopes: [all]}
        keep: {token: /sha1}
      - {http: POST /api/v1/user/repos, body: {name: r}}
  new_label: {at: start, http: POST /api/v1/repos/ann/r/labels, body: {name: "{key}", color: "#00aa00"}, keep: {label: /id}}
  new_milestone: {at: start, http: POST /api/v1/repos/ann/r/milestones, body: {title: "{key}"}, keep: {milestone: /id}}
  new_issue: {at: start, http: POST /api/v1/repos/ann/r/issues, body: {title: "{key}"}, keep: {issue: /number}}
  close: {http: "PATCH /api/v1/repos/ann/r/issues/{issue}", body: {state: closed}}
  plan: {http: "PATCH /api/v1/repos/ann/r/issues/{issue}", body: {milestone: "{milestone}"}}
  assign: {http: "PATCH /api/v1/repos/ann/r/issues/{issue}", body: {assignees: [ann]}}
  edit: {http: "PATCH /api/v1/repos/ann/r/issues/{issue}", body: {title: "{value}", body: "{value}"}}
  tag: {http: "POST /api/v1/repos/ann/r/issues/{issue}/labels", body: {labels: ["{label}"]}}
  comment: {http: "POST /api/v1/repos/ann/r/issues/{issue}/comments", body: {body: "{value}"}}
  rename_milestone: {http: "PATCH /api/v1/repos/ann/r/milestones/{milestone}", body: {title: "{value}"}}
  close_milestone: {http: "PATCH /api/v1/repos/ann/r/milestones/{milestone}", body: {state: closed}}
  delete: {http: "DELETE /api/v1/repos/ann/r/issues/{issue}"}
  issue: {at: end, http: "GET /api/v1/repos/ann/r/issues/{issue}"}
  comments: {at: end, http: "GET /api/v1/repos/ann/r/issues/{issue}/comments"}
  milestone: {at: end, http: "GET /api/v1/repos/ann/r/milestones/{milestone}"}

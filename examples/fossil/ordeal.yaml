# The bug tracker of Fossil, through its HTML forms: a cookie, a CSRF token, and ids in redirects.
services:
  fossil:
    start:
      - sh
      - -ec
      - |
        if [ ! -f project.fossil ]; then
          rm -f new.fossil*
          fossil init --admin-user alice new.fossil > /dev/null
          fossil user password alice wonderland -R new.fossil
          fossil sql -R new.fossil "pragma journal_mode = $JOURNAL"
          mv new.fossil project.fossil
          sync
        fi
        exec fossil server --nojail --port 8080 project.fossil
    environment: {FOSSIL_HOME: "{data}", USER: alice, JOURNAL: delete}
http:
  to: fossil:8080
  headers: {Referer: "http://localhost/"}
  expired: [302 /login]
operations:
  login:
    at: session
    steps:
      - {http: POST /login, form: {u: alice, p: wonderland}, ok: [302]}
      - {http: GET /tktnew, keep: {csrf: {pattern: 'name="csrf" value="(\w+)"'}}}
  report:
    http: POST /tktnew
    form: {csrf: "{csrf}", title: "bug {value}", icomment: broken, submit: Submit}
    ok: [302 /tktview]
    keep: {ticket: {header: Location, pattern: '/tktview/(\w+)'}}
checks:
  no ticket is lost: {each: report, http: "GET /tktview/{ticket}", absent: [200 Deleted (0)]}
settle: 1s    # no work is queued

# MediaWiki on SQLite. It needs the Debian packages mediawiki, php-cli and php-sqlite3.
name: mediawiki
services:
  wiki: {start: [sh, mediawiki.sh, "{data}"], ports: {client: 8000}}
serial: true
operations:
  login:
    at: session
    steps:
      - {http: "GET /api.php?format=json&action=query&meta=tokens&type=login", keep: {login: /query/tokens/logintoken}}
      - {http: "POST /api.php?format=json&action=login", form: {lgname: Admin, lgpassword: only-for-tests, lgtoken: "{login}"}, ok: [200 Success]}
      - {http: "GET /api.php?format=json&action=query&meta=tokens", keep: {csrf: /query/tokens/csrftoken}}
  new_page: {at: start, http: "POST /api.php?format=json&action=edit", form: {title: "Page {key}", text: Hello, token: "{csrf}"}, keep: {page: /edit/pageid}}
  append: {http: "POST /api.php?format=json&action=edit", form: {pageid: "{page}", appendtext: " {value} [[Category:Of {key}]]", token: "{csrf}"}}
  move: {http: "POST /api.php?format=json&action=move", form: {fromid: "{page}", to: "Moved {key}", token: "{csrf}"}}
  protect: {http: "POST /api.php?format=json&action=protect", form: {pageid: "{page}", protections: edit=sysop, token: "{csrf}"}}
  delete: {http: "POST /api.php?format=json&action=delete", form: {pageid: "{page}", token: "{csrf}"}}
  pages:
    at: end
    http: GET /api.php?format=json&formatversion=2&action=query&titles=Page_{key}%7CMoved_{key}%7CCategory:Of_{key}&prop=info%7Crevisions%7Ccategories%7Ccategoryinfo&inprop=protection&rvprop=content%7Ccomment%7Ctimestamp%7Cids&rvslots=main
  log: {at: end, http: "GET /api.php?format=json&formatversion=2&action=query&list=logevents&letitle=Page_{key}"}

# WordPress through its REST API. There is no check: serial compares overlapping requests with the same ones in turn.
name: wordpress
compose: {file: docker-compose.yml}
http: {to: "wordpress:80", headers: {X-WP-Nonce: "{nonce}"}}
serial: true
operations:
  setup:    # the form of the installation
    http: POST /wp-admin/install.php?step=2
    form: {weblog_title: Blog, user_name: admin, admin_password: pw, admin_password2: pw, pw_weak: "on", admin_email: admin@blog.example}
  login:
    at: session
    steps:
      - {http: POST /wp-login.php, form: {log: admin, pwd: pw}, ok: [302]}
      - {http: "GET /wp-admin/admin-ajax.php?action=rest-nonce", keep: {nonce: {pattern: "(.+)"}}}
  publish: {http: "POST /?rest_route=/wp/v2/posts", body: {title: "News of {key}", status: publish}}
  posts: {at: end, http: "GET /?rest_route=/wp/v2/posts&search={key}"}

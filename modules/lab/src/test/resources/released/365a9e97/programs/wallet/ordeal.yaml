name: wallet
services:
  db:
    start: [sh, postgres.sh, "{data}"]
    ports: [5432]
  api:
    start: [/usr/bin/python3, wallet.py]
    count: 2
    ports: {client: 8000}
    environment: {ROW_LOCKS: "off"}    # "on" fixes the bug
    after: [db]
tests:
  first: [/usr/bin/python3, wallet.py, migrate]
  load: [/usr/bin/python3, -m, pytest, -qx, -p, "no:cacheprovider", test_wallet.py]
  last: [/usr/bin/python3, wallet.py, audit]
  environment: {WALLET_URL: "http://{address:client}"}
  unknown: 75
  parallel: 3
log: {allowed: [FATAL]}    # PostgreSQL's word for a connection that ends

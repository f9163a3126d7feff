"""A wallet in PostgreSQL. Without an argument it serves HTTP; `migrate` and `audit` are for its operator."""
import contextlib
import http.server
import json
import os
import sys
import time

import psycopg2

# The bug: without the lock, two deposits add to the same old balance.
LOCK = " for update" if os.environ.get("ROW_LOCKS") == "on" else ""


@contextlib.contextmanager
def transaction():
    with contextlib.closing(psycopg2.connect(host="db", user="postgres")) as connection, connection:
        yield connection.cursor()


def migrate():
    with transaction() as sql:
        sql.execute("create table if not exists wallet as select 0 as balance")
        sql.execute("create table if not exists deposits (amount int)")


def books():
    with transaction() as sql:
        sql.execute("select balance, (select coalesce(sum(amount), 0) from deposits) from wallet")
        return dict(zip(["balance", "deposited"], sql.fetchone()))


def deposit(amount):
    with transaction() as sql:
        sql.execute("select balance from wallet" + LOCK)
        balance = sql.fetchone()[0] + amount
        time.sleep(0.02)  # A call to the bank would take as long.
        sql.execute("update wallet set balance = %s", [balance])
        sql.execute("insert into deposits values (%s)", [amount])
    return {"balance": balance}


def audit():
    found = books()
    if found["balance"] != found["deposited"]:
        sys.exit(f"the books are wrong: {found}")


class Api(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(books)

    def do_POST(self):
        amount = int(self.rfile.read(int(self.headers["Content-Length"])))
        self.answer(lambda: deposit(amount))

    def answer(self, work):
        try:
            status, body = 200, work()
        except psycopg2.Error as error:
            status, body = 503, str(error)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


if len(sys.argv) == 1:
    http.server.ThreadingHTTPServer(("", 8000), Api).serve_forever()
try:
    {"migrate": migrate, "audit": audit}[sys.argv[1]]()
except psycopg2.OperationalError as error:
    print(error)
    sys.exit(os.EX_TEMPFAIL)

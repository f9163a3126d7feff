"""A forum on PostgreSQL. With the argument `race`, its requests read and write without a lock."""
import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

LOCK = "" if sys.argv[1] == "race" else " for update"
SCHEMA = """
create table if not exists topic (id serial primary key, title text, url text, api_token text, created timestamp default now()) partition by hash (id);
create table if not exists topic_0 partition of topic for values with (modulus 2, remainder 0);
create table if not exists topic_1 partition of topic for values with (modulus 2, remainder 1);
create table if not exists board (id smallserial primary key, topics bigint);
create table if not exists audit_log (id serial primary key, topic int, what text);
create table if not exists pulse (id serial primary key, at timestamp default now());
create table if not exists archive as select n, md5(n::text) from generate_series(1, %s) n;
insert into board values (1, 2000000000) on conflict do nothing;
alter table board enable row level security
"""


def connect():
    while True:
        try:
            return psycopg2.connect(host="db", user="postgres", sslmode="disable")
        except psycopg2.OperationalError:
            time.sleep(0.2)


def create(sql, key):
    sql.execute("insert into topic (title, api_token) values (%s, 'Canary' || md5(random()::text)) returning id", [key])
    topic = sql.fetchone()[0]
    sql.execute("update topic set url = '/topics/' || id where id = %s; update board set topics = topics + 1", [topic])
    return 201, {"id": topic}


def delete(sql, topic):
    sql.execute("select 1 from topic where id = %s" + LOCK, [topic])
    if not sql.fetchone():
        return 404, {}
    sql.execute("delete from topic where id = %s", [topic])
    sql.execute("update board set topics = topics - 1")
    return 200, {}


def archive(sql, topic):
    sql.execute("select title from topic where id = %s" + LOCK, [topic])
    if sql.fetchone() not in (None, ("archived",)):
        sql.execute("update topic set title = 'archived' where id = %s", [topic])
        sql.execute("insert into audit_log (topic, what) values (%s, 'archived')", [topic])
    return 200, {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle_request(self):
        _, action, name = self.path.split("/")
        connection = idle.pop() if idle else connect()
        with connection, connection.cursor() as sql:
            status, answer = {"topics": delete if self.command == "DELETE" else create, "archive": archive}[action](sql, name)
        idle.append(connection)
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_DELETE = handle_request

    def log_message(self, *arguments):
        pass


def beat(connection):
    while True:
        time.sleep(0.7)
        with connection, connection.cursor() as sql:
            sql.execute("insert into pulse default values")


idle = [connect(), connect()]
with idle[0], idle[0].cursor() as setup:
    setup.execute(SCHEMA, [int(sys.argv[2])])
threading.Thread(target=beat, args=[connect()], daemon=True).start()
ThreadingHTTPServer(("", 8000), Handler).serve_forever()

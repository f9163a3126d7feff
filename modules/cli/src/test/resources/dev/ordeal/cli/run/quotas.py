"""Quotas on MySQL, with a minimal client for a user without a password. With the argument `race`, an upload takes no lock."""
import socket
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

LOCK = "" if sys.argv[1] == "race" else " for update"
CONNECT_WITH_DB, PROTOCOL_41, SECURE_CONNECTION, PLUGIN_AUTH = 0x8, 0x200, 0x8000, 0x80000
OK, COM_QUERY, ERR = 0, 3, 255


class Connection:
    def __init__(self, peer):
        self.peer, self.stream = peer, peer.makefile("rb")
        self.read()
        flags = CONNECT_WITH_DB | PROTOCOL_41 | SECURE_CONNECTION | PLUGIN_AUTH
        self.send(1, flags.to_bytes(4, "little") + bytes(4) + b"\x21" + bytes(23) + b"app\0\0drive\0caching_sha2_password\0")
        self.read()

    def send(self, number, packet):
        self.peer.sendall(len(packet).to_bytes(3, "little") + bytes([number]) + packet)

    def read(self):
        packet = self.stream.read(int.from_bytes(self.stream.read(4)[:3], "little"))
        if not packet or packet[0] == ERR:
            raise ConnectionError(packet)
        return packet

    def execute(self, statement):
        """A query must return one short value."""
        self.send(0, bytes([COM_QUERY]) + statement.encode())
        if self.read()[0] != OK:
            _column, _end_of_columns, row, _end_of_rows = (self.read() for _ in range(4))
            return row[1:].decode()


def create(sql, key):
    sql.execute(f"insert into quotas (id, settings, free) values ('{key}', json_object('plan', 1), 2147483648)")


def upload(sql, key):
    sql.execute("begin")
    free = sql.execute(f"select free from quotas where id = '{key}'" + LOCK)
    sql.execute(f"update quotas set free = {free} - 4096 where id = '{key}'")
    sql.execute(f"insert into files (owner, expires) values ('{key}', unix_timestamp() + 30 * 86400)")
    sql.execute("commit")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, key = self.path.split("/")
        with socket.create_connection(("db", 3306), 30) as peer:
            {"create": create, "upload": upload}[action](Connection(peer), key)
        self.send_response(204)
        self.end_headers()

    def log_message(self, *arguments):
        pass


ThreadingHTTPServer(("", 8000), Handler).serve_forever()

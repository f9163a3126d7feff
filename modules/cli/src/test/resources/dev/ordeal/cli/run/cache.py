"""A store in memory. Its arguments: the body for a missing key, and the seconds after which a key expires."""
import json
import socket
import sys
import threading
import time

MISSING, LIFETIME = sys.argv[1], float(sys.argv[2])
rows = {}


def answer(method, key, value=None):
    if method == "PUT":
        rows[key] = value, time.monotonic() + LIFETIME
        return "{}"
    value, expiry = rows.get(key, (None, 0))
    return json.dumps({"value": value}) if time.monotonic() < expiry else MISSING


def serve(connection):
    with connection, connection.makefile() as lines:
        for line in lines:
            method, path, _ = line.split()
            while lines.readline().strip():
                pass
            body = answer(method, *path.split("/")[1:])
            connection.sendall(f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())


server = socket.create_server(("", 8000))
while True:
    threading.Thread(target=serve, args=(server.accept()[0],)).start()

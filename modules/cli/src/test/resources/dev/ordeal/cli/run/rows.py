"""A store whose rows must be created before they are written, and which applies each request of a client only once.

Its arguments: the port, and the value that the row k2 has from the start, if any. It prints its port.
"""
import json
import socket
import sys
import threading

rows = {"k2": sys.argv[2]} if len(sys.argv) > 2 else {}
last_requests = {}
lock = threading.Lock()


def answer(method, key, value=None, client=None, number=None):
    if method == "POST":
        rows.setdefault(key, None)
    elif method == "GET":
        return (404, {}) if rows.get(key) is None else (200, {"value": rows[key]})
    elif key in rows and int(number) > last_requests.get(client, 0):
        rows[key], last_requests[client] = value, int(number)
    return 200, {}


def serve(connection):
    with connection, connection.makefile() as lines:
        for line in lines:
            method, path, _ = line.split()
            while lines.readline().strip():
                pass
            with lock:
                status, body = answer(method, *path.split("/")[1:])
            text = json.dumps(body)
            connection.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())


port = int(sys.argv[1])
server = socket.create_server(("" if port else "127.0.0.1", port))
print(server.getsockname()[1], flush=True)
while True:
    threading.Thread(target=serve, args=(server.accept()[0],)).start()

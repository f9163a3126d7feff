"""likes.py store: holds counters. likes.py api: adds a like by reading a counter and writing it back, unless a file `fixed` exists."""
import os, socket, sys, threading

counters = {}


def store(method, words):
    if method == "PUT":
        counters[words[1]] = int(words[2])
    elif method == "POST":
        counters[words[1]] = counters.get(words[1], 0) + 1
    return counters.get(words[1], 0)


def call(request):
    with socket.create_connection(("store", 8000)) as connection:
        connection.sendall(f"{request} HTTP/1.1\r\n\r\n".encode())
        return int(connection.makefile().read().partition("\n\n")[2])


def api(method, words):
    if method == "GET":
        return '{"count": %d}' % call(f"GET /counters/{words[1]}")
    if os.path.exists("fixed"):
        call(f"POST /counters/{words[1]}")
    else:
        call(f"PUT /counters/{words[1]}/{call(f'GET /counters/{words[1]}') + 1}")
    return "{}"


def serve(client):
    with client:
        request = client.recv(4096).decode().split()
        if not request:
            return
        try:
            status, body = 200, str(globals()[sys.argv[1]](request[0], request[1].split("/")[1:]))
        except (OSError, ValueError):
            status, body = 503, ""
        client.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}".encode())


server = socket.create_server(("", 8000))
while True:
    threading.Thread(target=serve, args=[server.accept()[0]]).start()

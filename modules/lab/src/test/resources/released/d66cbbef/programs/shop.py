"""Two services in one file: api passes each request on to db. The file `bugs` names what is broken."""
import itertools
import os
import socket
import sys

ROLE: str = sys.argv[1]
ORDERS: str = os.path.join(sys.argv[2], "orders")
BUGS: list[str] = open(os.path.join(os.path.dirname(__file__), "bugs")).read().split()
PURCHASES = itertools.count()


def check_stock() -> None:
    assert "stock" not in BUGS


def check_price() -> None:
    assert "price" not in BUGS


def api(request: bytes) -> bytes:
    if request.startswith(b"POST") and next(PURCHASES) >= 4:
        check_stock()
        check_price()
        if "fatal" in BUGS:
            print("FATAL the cache has 3 stale entries", flush=True)
    try:
        with socket.create_connection(("db", 8000), timeout=0.5) as peer:
            peer.sendall(request)
            return peer.recv(4096)
    except OSError:
        return response(504, "")


def db(request: bytes) -> bytes:
    with open(ORDERS, "a+") as orders:
        if request.startswith(b"POST"):
            order = os.urandom(8).hex()
            orders.write(order + "\n")
            orders.flush()
            os.fsync(orders.fileno())
            return response(201, '{"id": "%s"}' % order)
        orders.seek(0)
        is_stored = request.decode().split()[1].removeprefix("/orders/") in orders.read().split()
        return response(200, '{"paid": true}') if is_stored else response(404, "")


def response(status: int, body: str) -> bytes:
    return f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()


def serve() -> None:
    with socket.create_server(("", 8000)) as server:
        while True:
            client, _ = server.accept()
            try:
                with client:
                    if request := client.recv(4096):
                        client.sendall(api(request) if ROLE == "api" else db(request))
            except OSError:
                pass


if "forgetful" in BUGS and os.path.exists(ORDERS):
    os.remove(ORDERS)
serve()

"""A shop with the bug that its first argument names. The bug shows at the fifth purchase."""
import itertools
import os
import signal
import socket
import sys
import traceback

BUG: str = sys.argv[1]
PURCHASES = itertools.count()


def check_stock() -> None:
    if BUG == "exception":
        raise KeyError("sku-17")
    if BUG == "signal":
        os.kill(os.getpid(), signal.SIGSEGV)


def answer(request: bytes) -> bytes:
    if request.startswith(b"POST") and next(PURCHASES) >= 4:
        check_stock()
    return b'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 9\r\n\r\n{"id": 1}'


def print_trace(*error) -> None:
    """Prints the usual trace, without the directory of the machine that runs it."""
    trace = "".join(traceback.format_exception(*error))
    sys.stderr.write(trace.replace(os.path.dirname(__file__), "/app"))


sys.excepthook = print_trace
with socket.create_server(("", 8000)) as server:
    while True:
        client, _ = server.accept()
        with client:
            if request := client.recv(4096):
                client.sendall(answer(request))

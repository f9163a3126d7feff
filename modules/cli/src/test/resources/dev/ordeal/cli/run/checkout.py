"""Sells the stock of each key in two steps. Only the checkout looks at the stock, unless the file `fixed` exists."""
import json
import os
import sys
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

SALES = os.path.join(sys.argv[1], "sales")
STOCK = int(sys.argv[2])
IS_FIXED = os.path.exists(os.path.join(os.path.dirname(__file__), "fixed"))
lock = threading.Lock()


def carts(key: str) -> set[str]:
    with open(SALES) as sales:
        return {line.split()[1] for line in sales if line.split()[0] == key}


class Shop(BaseHTTPRequestHandler):
    def reply(self, status: int, body: object) -> None:
        self.send_response_only(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self) -> None:
        self.reply(200, {"sold": len(carts(self.path[1:]))})

    def do_POST(self) -> None:
        self.reply(200, {"code": "SOLD_OUT"} if len(carts(self.path[1:])) >= STOCK else {"cart": uuid.uuid4().hex})

    def do_PUT(self) -> None:
        _, key, cart = self.path.split("/")
        with lock:
            if IS_FIXED and len(carts(key) - {cart}) >= STOCK:
                return self.reply(409, {})
            with open(SALES, "a") as sales:
                print(key, cart, file=sales)
        self.reply(200, {})


open(SALES, "a").close()
ThreadingHTTPServer(("", 8000), Shop).serve_forever()

"""A site with a cookie log-in, which calls a service of its own and a stub over TLS. With the argument `vault`, it is that service."""
import ssl
import sys
import time
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.request import urlopen

HERE = Path(__file__).parent


def ask_vault() -> None:
    urlopen("https://vault:8443/", context=ssl.create_default_context(cafile=HERE / "vault.pem")).close()


class Handler(BaseHTTPRequestHandler):
    def answer(self, status: int, body: str, *cookies: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        for cookie in cookies:
            self.send_header("Set-Cookie", cookie)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self) -> None:
        self.answer(200, "")

    def do_POST(self) -> None:
        cookies = self.headers.get("Cookie", "")
        if self.path == "/login":
            self.answer(200, "", "user=1; Expires=" + formatdate(time.time() + 3600, usegmt=True), "fresh=1; Max-Age=1")
        elif "user=1" not in cookies:
            self.answer(403, "")
        else:
            ask_vault()
            urlopen("https://pay.example/charges", b"{}").close()
            self.answer(200, f"{time.strftime('%F', time.gmtime())} {'fresh' if 'fresh=1' in cookies else 'stale'}")


if sys.argv[1:] == ["vault"]:
    server = HTTPServer(("", 8443), Handler)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(HERE / "vault.pem", HERE / "vault.key")
    server.socket = context.wrap_socket(server.socket, server_side=True)
else:
    ask_vault()
    server = HTTPServer(("", 8000), Handler)
server.serve_forever()

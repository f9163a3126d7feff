"""A store of two nodes: n1 keeps the data in files, and n2 forwards requests to it.

With BUG=yes, n2 answers a read with "absent" when it cannot reach n1, which only a fault brings about.
"""
import http.client
import http.server
import os
import sys
import threading

data, me, other = sys.argv[1:4]
lock = threading.Lock()


def serve(method, path):
    key, _, value = path[1:].partition("/")
    file = os.path.join(data, key)
    with lock:
        if method == "PUT":
            with open(file + ".new", "w") as out:
                out.write(value)
            os.replace(file + ".new", file)
            return 200, b""
        if not os.path.exists(file):
            return 404, b""
        with open(file, "rb") as stored:
            return 200, stored.read()


def forward(method, path):
    primary = http.client.HTTPConnection(other, timeout=0.1)
    try:
        primary.request(method, path)
        response = primary.getresponse()
        return response.status, response.read()
    except (OSError, http.client.HTTPException):
        if method == "PUT":
            return 504, b""
        return (404 if os.environ["BUG"] == "yes" else 503), b""
    finally:
        primary.close()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        status, body = (serve if me == "n1" else forward)(self.command, self.path)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_GET

    def log_message(self, *ignored):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, *ignored):
        pass


host, port = os.environ.get("LISTEN", "0.0.0.0:8000").split(":")
Server((host, int(port)), Handler).serve_forever()

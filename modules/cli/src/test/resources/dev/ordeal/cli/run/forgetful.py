"""A store that answers every twentieth read with 410, as if its key had no value."""
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

values = {}
reads = 0


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, body=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self):
        global reads
        reads += 1
        key = self.path.split("/")[1]
        if reads % 20 == 0:
            self.answer(410)
        elif key in values:
            self.answer(200, values[key])
        else:
            self.answer(404)

    def do_PUT(self):
        _, key, value = self.path.split("/")
        values[key] = value
        self.answer(200)

    def log_message(self, *arguments):
        pass


HTTPServer(("", int(sys.argv[1])), Handler).serve_forever()

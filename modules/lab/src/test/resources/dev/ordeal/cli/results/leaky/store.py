"""A register that quotes its secrets wherever it can, and fails after a restart."""
import http.server, os, socketserver, sys

TOKEN, SESSION = os.environ["API_TOKEN"], "Kept-By-TheStep-QrsTuvWxy"
marker = os.path.join(sys.argv[1], "started")
print("sessions begin with", SESSION, flush=True)
if os.path.exists(marker):
    print("FATAL the journal is locked for", TOKEN, flush=True)
open(marker, "w").close()
values = {}


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self):
        self.answer(200, values[self.path]) if self.path in values else self.answer(404)

    def do_PUT(self):
        print("storing with", TOKEN, flush=True)
        print("the client has sent", self.headers["X-Api-Key"], flush=True)
        key, value = self.path.rsplit("/", 1)
        values[key] = value
        self.answer(200)

    def do_POST(self):
        self.answer(200, '{"ticket": "%s"}' % SESSION)

    def log_message(self, *arguments):
        pass


socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer.request_queue_size = 64
socketserver.TCPServer(("", 8000), Handler).serve_forever()

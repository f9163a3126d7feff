"""uploads.py BUG: a form that starts a job, and a rate-limited list in pages. It accepts only the host name localhost."""
import email, gzip, json, sys, time
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit

PAGE_SIZE, LISTS_PER_MINUTE = 4, 5
bug = sys.argv[1]
jobs: list[tuple[float, str]] = []
lists_sent: list[float] = []


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/graphql":
            return self.reply(200, {"errors": [{"message": "not logged in"}]})
        form = email.message_from_bytes(f"Content-Type: {self.headers['Content-Type']}\r\n\r\n".encode() + body)
        name = form.get_payload(0).get_filename()
        if bug == "raises" and name.endswith("3.txt"):
            print("KeyError: 'thumbnail'", flush=True)
            return self.reply(500, {})
        jobs.append((time.time() + 0.3, name))
        self.reply(303, {}, Location=f"/receipts/{len(jobs) - 1}")

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        if self.headers["Host"] != "localhost":
            return self.reply(400, {})
        match url.path.split("/")[1:]:
            case ["receipts", number]:
                self.reply(200, {"job": f"http://localhost/jobs/{number}"})
            case ["jobs", number]:
                self.reply(200, {"state": "done" if time.time() > jobs[int(number)][0] else "running"})
            case ["files"]:
                self.page(int(parse_qs(url.query).get("from", ["0"])[0]))
            case _:
                self.reply(200, {})

    def page(self, start: int) -> None:
        if start == 0:
            if len(lists_sent) >= LISTS_PER_MINUTE and time.time() < lists_sent[-LISTS_PER_MINUTE] + 60:
                return self.reply(429, {}, **{"Retry-After": "61"})
            lists_sent.append(time.time())
        files = [{"name": name} for number, (ready, name) in enumerate(jobs) if bug != "loses" or number != 9]
        end = start + PAGE_SIZE
        self.reply(200, {"files": files[start:end], "next": f"/files?from={end}" if files[end:] else None})

    def reply(self, status: int, body: object, **headers: str) -> None:
        data = gzip.compress(json.dumps(body).encode(), mtime=0)
        self.send_response(status)
        for name, value in {"Content-Encoding": "gzip", "Content-Length": str(len(data)), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)


HTTPServer.request_queue_size = 64
server = HTTPServer(("", 8000), Handler)
if len(sys.argv) > 2:
    import ssl

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2])
    server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()

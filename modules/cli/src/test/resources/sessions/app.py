"""Orders behind a log-in whose tokens expire. `pay` checks and writes in two steps."""
import json
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TOKEN_SECONDS = 1
users, tokens, events, payments = set(), {}, {}, {}


class Api(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])) or "{}")
        status, answer = self.route(self.path.split("/")[1:], body, uuid.uuid4().hex)
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text)

    def route(self, path, body, new_id):
        match path:
            case ["users"] if body["username"] in users:
                return 409, {}
            case ["users"]:
                users.add(body["username"])
                return 201, {}
            case ["login"] if body["username"] in users:
                tokens["Token " + new_id] = time.time() + TOKEN_SECONDS
                return 200, {"token": new_id}
            case _ if tokens.get(self.headers["Authorization"], 0) < time.time():
                return 401, {}
            case ["payments"]:
                return 200, [order for order, count in payments.items() for _ in range(count)]
            case ["events"]:
                events[new_id] = body["name"]
                return 201, {"id": new_id}
            case ["events", event, "orders"] if event in events:
                payments[new_id] = 0
                return 201, {"id": new_id}
            case ["orders", order, "pay"] if payments[order]:
                return 409, {}
            case ["orders", order, "pay"]:
                time.sleep(0.01)
                payments[order] += 1
                return 202, {}
        return 404, {}


ThreadingHTTPServer(("", 8000), Api).serve_forever()

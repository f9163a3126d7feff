"""Gives out two seats for each key, without a lock. A double click is confirmed twice, and two guests both get the last seat."""
import json
import os
import sys
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BOOKINGS = os.path.join(sys.argv[1], "bookings")


def guests(key: str) -> set[str]:
    with open(BOOKINGS) as bookings:
        return {line.split()[1] for line in bookings if line.split()[0] == key}


class Seats(BaseHTTPRequestHandler):
    def reply(self, status: int, body: object) -> None:
        self.send_response_only(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self) -> None:
        self.reply(200, {"id": uuid.uuid4().hex} if self.path == "/guest" else {"taken": len(guests(self.path[1:]))})

    def do_PUT(self) -> None:
        _, key, guest = self.path.split("/")
        seated = guests(key)
        if guest in seated or len(seated) >= 2:
            return self.reply(409, {})
        with open(BOOKINGS, "a") as bookings:
            print(key, guest, file=bookings)
        self.reply(200, {})


open(BOOKINGS, "a").close()
ThreadingHTTPServer(("", 8000), Seats).serve_forever()

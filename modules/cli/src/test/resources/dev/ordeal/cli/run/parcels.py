"""Parcels in Redis. Sending one starts a job that ships it, and it can be recalled until then.

With the argument `unchecked`, the job does not notice a recall after its read. With `swallowing`, a failed weighing is acknowledged.
With `courier`, the program is a worker that collects the announced parcel at each full second, without claiming it first.
"""
import json
import socket
import sys
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BUG = sys.argv[1]
SHIP = "if redis.call('GET', KEYS[1]) == 'waiting' then redis.call('SET', KEYS[1], 'shipped') end return 1"
RECALL = "if redis.call('GET', KEYS[1]) == 'shipped' then return 0 end redis.call('SET', KEYS[1], 'recalled') return 1"
WEIGH = "redis.call('SADD', KEYS[1], ARGV[1]) return redis.call('SADD', KEYS[2], ARGV[1])"


def redis(*words: str) -> str:
    with socket.create_connection((b"redis", 6379)) as connection, connection.makefile() as replies:
        connection.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
        line = replies.readline().strip()
        if line[:1] in "-":
            raise ConnectionError(line)
        return "" if line == "$-1" else replies.readline().strip() if line[0] == "$" else line[1:]


def ship(state: str) -> None:
    time.sleep(0.02)
    if redis("GET", state) == "waiting":
        redis(*(("SET", state, "shipped") if BUG == "unchecked" else ("EVAL", SHIP, "1", state)))


def serve(key: str, action: str = "", weighing: str = "", other: str = "") -> tuple[int, object]:
    state = "state:" + key
    if action == "send":
        redis("SET", state, "waiting", "NX")
        threading.Thread(target=ship, args=[state]).start()
    elif action == "announce":
        redis("SET", "announced", key)
    elif action == "scan":
        if redis("SETNX", "scans:" + key, "1") == "0":
            redis("SET", "scans:" + key, str(int(redis("GET", "scans:" + key)) + 1))
    elif action == "scans":
        return 200, {"count": redis("GET", "scans:" + key)}
    elif action == "recall":
        return (200 if redis("EVAL", RECALL, "1", state) == "1" else 409), {}
    elif action == "weights":
        redis("EVAL", WEIGH, "2", "weighings:" + key, "weighings:" + other, str(uuid.UUID(weighing)))
    else:
        return 200, {"state": redis("GET", state), "weighings": int(redis("SCARD", "weighings:" + key))}
    return 200, {}


class Parcels(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            status, body = serve(*self.path.split("/")[1:])
        except OSError:
            status, body = (200 if BUG == "swallowing" and self.command == "PUT" else 503), {}
        self.send_response_only(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_POST = do_PUT = do_GET


while BUG == "courier":
    time.sleep(1 - time.time() % 1)
    if parcel := redis("GET", "announced"):
        redis("INCR", "scans:" + parcel)
        redis("DEL", "announced")

ThreadingHTTPServer(("", 8000), Parcels).serve_forever()

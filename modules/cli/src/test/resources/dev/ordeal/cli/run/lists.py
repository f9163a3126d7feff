"""lists.py ROLE DATA BUG: a web service that keeps lists in a store, and a worker that mails each new element.

Its bugs: race (a list is read, changed and written), cold-race (only until web has written the list of a fresh key), no-sync, rewrites (the
store moves its file away, and writes a new one), gives-up (the worker stops at its first error), exits and spins (it ends or starts a
busy loop then), and fixed-keys.
"""
import json, os, queue, sys, threading, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

role, data, bug = sys.argv[1:4]
lists: dict[str, list[str]] = {}
jobs: queue.Queue[str] = queue.Queue()
lock = threading.Lock()
is_warm = threading.Event()
opener = urllib.request.OpenerDirector()
opener.add_handler(urllib.request.HTTPHandler())


def call(method: str, url: str, body: object = None) -> list[str]:
    request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), method=method)
    with opener.open(request, timeout=8) as response:
        return json.load(response)


def rewrite() -> None:
    global log
    os.close(log)
    os.rename(data + "/lists", data + "/backup")
    log = os.open(data + "/lists", os.O_RDWR | os.O_CREAT | os.O_APPEND)
    os.write(log, "".join(json.dumps(entry) + "\n" for entry in lists.items()).encode())


def store(method: str, key: str, body: list[str]) -> tuple[int, list[str]]:
    if key == "jobs" and method == "GET":
        try:
            return 200, [jobs.get(timeout=5)]
        except queue.Empty:
            return 200, []
    if key == "jobs":
        jobs.put(body[0])
    elif method != "GET":
        with lock:
            lists[key] = body if method == "PUT" else lists.get(key, []) + body
            if bug == "rewrites":
                rewrite()
            os.write(log, json.dumps([key, lists[key]]).encode() + b"\n")
            if bug != "no-sync":
                os.fsync(log)
    return 200, lists.get(key, [])


def web(method: str, key: str, body: list[str]) -> tuple[int, list[str]]:
    if bug == "fixed-keys" and len(key) > 3:
        return 500, []
    url = "http://store:7000/" + key
    if method == "GET":
        return 200, call("GET", url)
    if bug == "race" or (bug == "cold-race" and not is_warm.is_set()):
        call("PUT", url, call("GET", url) + body)
        if len(key) > 3:
            is_warm.set()
    else:
        call("POST", url, body)
    call("POST", "http://store:7000/jobs", body)
    return 200, []


class Handler(BaseHTTPRequestHandler):
    def answer(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "[]")
        try:
            status, rows = (store if role == "store" else web)(self.command, self.path[1:], body)
        except OSError:
            status, rows = 504, []
        text = json.dumps(rows)
        self.wfile.write(f"HTTP/1.0 {status} -\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())

    do_GET = do_PUT = do_POST = answer


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, *ignored: object) -> None:
        """A client has gone."""


def spin() -> None:
    while True:
        time.sleep(0.001)


while role == "worker":
    try:
        for job in call("GET", "http://store:7000/jobs"):
            call("POST", "http://mail.example/send", [job])
    except (OSError, ValueError, urllib.request.http.client.HTTPException):
        if bug == "exits":
            raise
        if bug == "spins":
            threading.Thread(target=spin).start()
        time.sleep(86400 if bug == "gives-up" else 1)

if role == "store":
    log = os.open(data + "/lists", os.O_RDWR | os.O_CREAT | os.O_APPEND)
    os.fsync(os.open(data, os.O_RDONLY))
    for line in open(data + "/lists", errors="replace"):
        try:
            name, elements = json.loads(line)
            lists[name] = elements
        except ValueError:
            pass
    os.write(log, b"\n")
Server(("", 7000 if role == "store" else 8000), Handler).serve_forever()

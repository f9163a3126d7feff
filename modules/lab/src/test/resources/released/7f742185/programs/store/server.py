"""A replicated register with a bug. Node n1 is the primary: it orders all changes and copies them to the other nodes. It
acknowledges a change when a majority has it. The other nodes forward requests to n1. The bug: a node that has not heard
from n1 for half a second answers reads itself, and these reads may be stale. The flag --mended turns the bug off."""
import argparse, json, os, sys, threading, time, urllib.error, urllib.request
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

flags = argparse.ArgumentParser()
for flag in ("--id", "--client", "--peer", "--others", "--data"):
    flags.add_argument(flag, required=True)
flags.add_argument("--mended", action="store_true")
flags = flags.parse_args()
others = dict(other.split("=") for other in flags.others.split(",") if other)
primary = flags.id == "n1"

lock = threading.RLock()
path = os.path.join(flags.data, "changes.jsonl")
text = open(path).read() if os.path.exists(path) else ""
text = text[:text.rfind("\n") + 1]  # a loss of power can leave half a line
changes = [json.loads(line) for line in text.splitlines()]
disk = open(path, "a")
disk.truncate(len(text))
copied = {name: 0 for name in others}  # on n1: how many changes each other node has
heard = time.monotonic()  # when this node last heard from n1


def append(new):
    try:
        disk.writelines(json.dumps(change) + "\n" for change in new)
        disk.flush()
        os.fsync(disk.fileno())
    except OSError:
        os._exit(1)  # the disk fails, and nobody knows what it has
    changes.extend(new)
    return len(changes)


def read(key):
    return next((value for k, value in reversed(changes) if k == key), None)


def ask(address, request, timeout):
    request = urllib.request.Request(f"http://{address}/", json.dumps(request).encode())
    try:
        with urllib.request.urlopen(request, timeout=timeout) as answer:
            return json.load(answer)
    except HTTPException as e:
        raise OSError(f"half an answer: {e}") from e


def copy(name):
    """Sends another node the changes that it does not have."""
    try:
        with lock:
            begin, new = copied[name], changes[copied[name]:]
        has = ask(others[name], {"f": "copy", "begin": begin, "changes": new}, 0.3)["has"]
        copied[name] = max(copied[name], has)
    except (OSError, ValueError):
        pass  # the node is unreachable: keep_copying tries again


def copied_to_most(wanted):
    threads = [threading.Thread(target=copy, args=(name,)) for name in others]
    [thread.start() for thread in threads]
    [thread.join() for thread in threads]
    have = 1 + sum(has >= wanted for has in copied.values())
    return have > (1 + len(others)) / 2


def answer(request):
    global heard
    f, key, value = request["f"], request.get("key"), request.get("value")
    if f == "copy":
        heard = time.monotonic()
        with lock:
            new = request["changes"][max(0, len(changes) - request["begin"]):]
            if new and request["begin"] <= len(changes):
                append(new)
            return {"has": len(changes)}
    alone = time.monotonic() - heard > 0.5
    if not primary and (f != "read" or flags.mended or not alone):
        return ask(others["n1"], request, 1)
    with lock:
        seen = read(key)
        if f == "read":
            return {"type": "ok", "value": seen}  # the bug: without n1, this node may not have the newest changes
        if f == "cas" and seen != value[0]:
            return {"type": "fail", "observed": True}
        wanted = append([(key, value[1] if f == "cas" else value)])
    return {"type": "ok"} if copied_to_most(wanted) else {"type": "info", "error": "no majority has it yet"}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            said = answer(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        except (OSError, ValueError) as e:
            said = {"type": "info", "error": str(e)}
        body = json.dumps(said).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *words):
        pass


def listen(address):
    host, port = address.split(":")
    ThreadingHTTPServer.daemon_threads = True
    threading.Thread(target=ThreadingHTTPServer((host, int(port)), Handler).serve_forever).start()


listen(flags.peer)
listen(flags.client)


def keep_copying(name):
    while True:
        copy(name)
        time.sleep(0.1)


if primary:
    [threading.Thread(target=keep_copying, args=(name,)).start() for name in others]

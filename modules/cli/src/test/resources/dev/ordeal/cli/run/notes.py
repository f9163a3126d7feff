"""Notes with an API, a worker that publishes them, and a store. The file "change" beside it says what this version does differently."""
import json
import sys
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

ROLE = sys.argv[1]
CHANGE = "" if ROLE == "store" else Path(__file__).with_name("change").read_text().strip()
PREFIX = "v2-" if CHANGE == "moves-notes" else ""
ARGUMENT = "note" if CHANGE == "renames-argument" else "key"
values: dict[str, object] = {}
jobs: list[object] = []


def store(path: str, value: object = None):
    with urllib.request.urlopen(f"http://store:7000/{path}", json.dumps(value).encode(), timeout=5) as response:
        return json.load(response)


def serve_store(path: str, value: object) -> object:
    if path == "jobs":
        return jobs.append(value) if value else jobs.pop(0) if jobs else None
    if value is not None:
        values[path] = value
    return values.get(path)


def serve_api(key: str, text: object) -> object:
    if text is not None:
        counted = {"edits": (store(key) or {"edits": 0})["edits"] + 1} if CHANGE == "counts-edits" else {}
        store(PREFIX + key, {"body" if CHANGE == "new-format" else "text": text, "state": "queued"} | counted)
        store("jobs", {ARGUMENT: PREFIX + key})
        return {}
    note = store(PREFIX + key)
    if not note:
        return {}
    text = note.get("body", note.get("text")) if CHANGE == "new-format" else note["text"]
    return {"text": text, "state": note["state"], "at": time.time()} | ({"length": len(text)} if CHANGE else {"legacy": True})


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        value = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        try:
            status, result = 200, (serve_store if ROLE == "store" else serve_api)(self.path[1:], value)
        except (KeyError, OSError) as error:
            status, result = 500, repr(error)
        body = json.dumps(result).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST

    def log_message(self, *ignored: object) -> None:
        pass


def work() -> None:
    while True:
        try:
            while job := store("jobs"):
                if ARGUMENT in job:
                    store(job[ARGUMENT], (store(job[ARGUMENT]) or {}) | {"state": "published"})
        except OSError:
            pass
        time.sleep(0.7)


if ROLE == "worker":
    work()
if ROLE == "api":
    layout = Path(sys.argv[2], "layout")
    if CHANGE == "refuses-data" and layout.exists() and layout.read_text() != CHANGE:
        sys.exit("unknown layout of the data directory")
    layout.write_text(CHANGE)
HTTPServer(("", 7000 if ROLE == "store" else 8000), Handler).serve_forever()

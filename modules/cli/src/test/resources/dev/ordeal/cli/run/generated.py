"""A small HTTP service that a seed generates, for the tests of the serial check.

    generated.py describe SEED [UNLOCKED]    prints its ordeal.yaml
    generated.py locks SEED                  prints the names of its locks
    generated.py serve SEED UNLOCKED DATA    runs it

The seed chooses its operations, its store, and its noise: the form of ids and times, the order of lists, and a background job.
It is correct unless UNLOCKED names one of its locks. Each request writes once, so a crash leaves nothing half done.
"""
import contextlib
import datetime
import email.utils
import http.server
import json
import random
import socket
import sqlite3
import sys
import threading
import time
import uuid
from typing import Any, Callable, ContextManager

Json = dict[str, Any]

# By the name of a lock, the operations that take it.
FEATURES = {
    "counter": ["like"],
    "members": ["join"],
    "profile": ["rename", "close"],
    "stock": ["take"],
    "voucher": ["redeem"],
    "comments": ["comment"],
}


class Design:
    def __init__(self, seed: int) -> None:
        draw = random.Random(seed)
        self.features = sorted(draw.sample(sorted(FEATURES), 3))
        self.store = draw.choice(["redis", "sqlite"])
        self.ids = draw.choice(["uuid", "sequence", "hex"])
        self.times = draw.choice(["iso", "seconds", "minutes", "http"])
        self.stock = draw.randint(2, 6)
        self.job_seconds = draw.choice([0, 0.5, 3, 40])
        self.lists_by_id = draw.random() < 0.5
        self.has_shards = draw.random() < 0.5


class Redis:
    def call(self, *words: str) -> str | None:
        with socket.create_connection(("redis", 6379)) as connection, connection.makefile("rb") as replies:
            connection.sendall(f"*{len(words)}\r\n".encode() + "".join(f"${len(word)}\r\n{word}\r\n" for word in words).encode())
            line = replies.readline().decode()
            if not line:
                raise ConnectionError("Redis has closed the connection")
            return replies.readline().decode().rstrip() if line[0] == "$" and line[1] != "-" else None

    def get(self, name: str) -> str | None:
        return self.call("GET", name)

    def put(self, name: str, text: str) -> None:
        self.call("SET", name, text)


class Sqlite:
    def __init__(self, folder: str) -> None:
        self.file = folder + "/data.db"
        self.execute("create table if not exists documents (name primary key, text)")

    def execute(self, sql: str, *values: str) -> list[tuple[str]]:
        with contextlib.closing(sqlite3.connect(self.file, timeout=30, isolation_level=None)) as connection:
            return connection.execute(sql, values).fetchall()

    def get(self, name: str) -> str | None:
        return next((text for text, in self.execute("select text from documents where name = ?", name)), None)

    def put(self, name: str, text: str) -> None:
        self.execute("replace into documents values (?, ?)", name, text)


class Service:
    def __init__(self, design: Design, unlocked: str, folder: str) -> None:
        self.design = design
        self.store = Redis() if design.store == "redis" else Sqlite(folder)
        self.locks: dict[str, ContextManager[Any]] = {
            name: contextlib.nullcontext() if name == unlocked else threading.Lock() for name in FEATURES}
        self.last_id = int(time.time()) % 100_000 * 1000

    def new_id(self) -> str:
        self.last_id += 1
        return {"uuid": str(uuid.uuid4()), "sequence": str(self.last_id), "hex": uuid.uuid4().hex[:10]}[self.design.ids]

    def now(self) -> str | int:
        moment = datetime.datetime.now(datetime.timezone.utc)
        return {"iso": moment.isoformat(), "seconds": int(moment.timestamp()), "minutes": moment.strftime("%H:%M"),
                "http": email.utils.format_datetime(moment)}[self.design.times]

    def load(self, item: str, part: str) -> Json:
        return json.loads(self.store.get(f"{item}/{part}") or "{}")

    def create(self, name: str) -> Json:
        item = self.new_id()
        self.store.put(item + "/item", json.dumps({"id": item, "name": name, "created": self.now(), "shard": random.randrange(3)}))
        return {"id": item}

    def change(self, item: str, operation: str, value: str) -> int:
        feature = next(name for name, operations in FEATURES.items() if operation in operations)
        with self.locks[feature]:
            document = self.load(item, feature)
            apply: Callable[[Json, str], bool] = getattr(self, operation)
            if not apply(document, value):
                return 409
            self.store.put(f"{item}/{feature}", json.dumps({**document, "updated": self.now()}))
        return 200

    def like(self, document: Json, value: str) -> bool:
        document["likes"] = document.get("likes", 0) + 1
        return True

    def join(self, document: Json, value: str) -> bool:
        document.setdefault("rows", []).append({"id": self.new_id(), "member": value, "since": self.now()})
        return True

    def rename(self, document: Json, value: str) -> bool:
        document["title"] = "Title " + value
        return True

    def close(self, document: Json, value: str) -> bool:
        document["state"] = "closed"
        return True

    def take(self, document: Json, value: str) -> bool:
        document["left"] = document.get("left", self.design.stock) - 1
        return document["left"] >= 0

    def redeem(self, document: Json, value: str) -> bool:
        return document.setdefault("redeemed by", value) == value

    def comment(self, document: Json, value: str) -> bool:
        ready = time.time() + random.uniform(0, self.design.job_seconds)
        document.setdefault("rows", []).append({"id": self.new_id(), "text": value, "ready": ready})
        return True

    def show(self, item: str, part: str) -> Json:
        document = self.load(item, part)
        rows = document.pop("rows", [])
        random.shuffle(rows)
        for row in rows:
            # What a background job would add.
            if row.pop("ready", float("inf")) < time.time():
                row["preview"] = {"id": uuid.uuid5(uuid.NAMESPACE_OID, row["id"]).hex, "state": "rendered"}
        if not self.design.has_shards:
            document.pop("shard", None)
        return {**document, "rows": {row["id"]: row for row in rows} if self.design.lists_by_id else rows, "served": self.now()}


def serve(service: Service) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def answer(self, status: int, body: Json) -> None:
            data = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        def do_GET(self) -> None:
            self.answer(200, service.show(*self.path.split("/")[2:]))

        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path == "/items":
                self.answer(201, service.create(body["name"]))
            else:
                item, operation = self.path.split("/")[2:]
                self.answer(service.change(item, operation, body.get("value", "")), {})

        def log_message(self, *arguments: Any) -> None:
            pass

    class Server(http.server.ThreadingHTTPServer):
        def handle_error(self, *arguments: Any) -> None:
            print("a request failed:", sys.exception(), file=sys.stderr)

    Server(("", 8000), Handler).serve_forever()


def describe(seed: int, unlocked: str) -> Json:
    design = Design(seed)
    api = {"start": ["/usr/bin/python3", "generated.py", "serve", str(seed), unlocked, "{data}"], "ports": {"client": 8000}}
    redis = {"start": ["redis-server", "--dir", "{data}", "--appendonly", "yes", "--appendfsync", "always", "--protected-mode", "no"], "ports": [6379]}
    operations: Json = {"create": {"at": "start", "http": "POST /items", "body": {"name": "{key}"}, "keep": {"item": "/id"}}}
    for feature in design.features:
        for operation in FEATURES[feature]:
            body = {} if operation in ("like", "close", "take") else {"value": "{value}"}
            operations[operation] = {"http": "POST /items/{item}/" + operation, "body": body, "refused": [409]}
    for part in ["item", *design.features]:
        operations[part] = {"at": "end", "http": "GET /items/{item}/" + part}
    services = {"redis": redis, "api": {**api, "after": ["redis"]}} if design.store == "redis" else {"api": api}
    return {"name": "generated", "services": services, "operations": operations, "serial": True}


if __name__ == "__main__":
    command, seed = sys.argv[1], int(sys.argv[2])
    if command == "describe":
        print(json.dumps(describe(seed, (sys.argv[3:] or ["none"])[0]), indent=2))
    elif command == "locks":
        print(*Design(seed).features)
    else:
        serve(Service(Design(seed), sys.argv[3], sys.argv[4]))
